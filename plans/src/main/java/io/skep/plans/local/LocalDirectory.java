package io.skep.plans.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists and deletes directories on the local machine. */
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

    /** Returns the entries of a directory that must exist, sorted. */
    public static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    /** Like {@link #children}, but a directory that does not exist, or is removed meanwhile, has no entries. */
    public static List<Path> childrenIfExists(Path directory) {
        try {
            return children(directory);
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot list " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Returns the entries of a directory, sorted. There are none if the path is not a directory. */
    public static List<Path> list(Path directory) {
        try {
            return Files.isDirectory(directory) ? children(directory) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the directory " + directory, e);
        }
    }

    /** Returns the names of a directory's subdirectories, sorted. */
    public static List<String> subdirectoryNames(Path directory) {
        return list(directory).stream()
                .filter(Files::isDirectory)
                .map(entry -> entry.getFileName().toString())
                .toList();
    }
}
