package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the generated ssh configuration is only a convenience: failing to write it does not fail an apply. */
class SshConfigTest {
    @Test
    void an_unwritable_ssh_config_is_a_warning_after_a_complete_apply(@TempDir Path directory) throws IOException {
        Playground here = new Playground(directory).write("main.hcl", "thing \"a\" { color = \"red\" }\n");
        Files.createDirectories(here.file(".skep/ssh_config/full"));

        Left left = here.type("apply", "-auto-approve");

        assertThat(left.exit()).isZero();
        assertThat(left.out()).contains("Warning: Cannot write", "Apply complete");
    }
}
