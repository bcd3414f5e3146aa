package io.skep.plans.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Deletes directory trees on the local machine. */
public final class LocalDirectory {

    private LocalDirectory() {}

    /**
     * Deletes a file, or a directory and its contents. Does nothing if the path does not exist. Symbolic links are
     * deleted, not followed. Files that disappear concurrently, such as those of a process that has just exited, are
     * not an error.
     */
    public static void deleteRecursively(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (Path child : children(path)) {
                deleteRecursively(child);
            }
        }
        Files.deleteIfExists(path);
    }

    private static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
