package io.skep.plans.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDirectoryTest {

    @Test
    void deletes_recursively_without_following_links(@TempDir Path directory) throws IOException {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        Files.writeString(elsewhere.resolve("kept"), "kept");
        Path deleted = directory.resolve("gone");
        Files.createDirectories(deleted.resolve("deeper"));
        Files.writeString(deleted.resolve("deeper/file"), "");
        Files.createSymbolicLink(deleted.resolve("link"), elsewhere);

        LocalDirectory.deleteRecursively(deleted);
        LocalDirectory.deleteRecursively(deleted);

        assertThat(deleted).doesNotExist();
        assertThat(elsewhere.resolve("kept")).exists();
    }
}
