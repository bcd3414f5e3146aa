package io.skep.plans.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDirectoryTest {

    @Test
    void all_that_is_in_it_goes_and_what_a_link_leads_to_stays(@TempDir Path folder) throws IOException {
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        Files.writeString(elsewhere.resolve("kept"), "kept");
        Path gone = folder.resolve("gone");
        Files.createDirectories(gone.resolve("deeper"));
        Files.writeString(gone.resolve("deeper/file"), "");
        Files.createSymbolicLink(gone.resolve("link"), elsewhere);

        LocalDirectory.remove(gone);
        LocalDirectory.remove(gone);

        assertThat(gone).doesNotExist();
        assertThat(elsewhere.resolve("kept")).exists();
    }
}
