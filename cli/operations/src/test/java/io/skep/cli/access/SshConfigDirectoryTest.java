package io.skep.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshConfigDirectoryTest {
    @Test
    void creates_the_directory_in_a_fresh_checkout(@TempDir Path checkout) {
        Path file = checkout.resolve(".skep/ssh_config");

        SshConfig.writeOrDelete(file, "Host web");

        assertThat(file).hasContent("Host web");
    }
}
