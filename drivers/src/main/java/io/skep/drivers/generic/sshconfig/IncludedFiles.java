package io.skep.drivers.generic.sshconfig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Expands an argument of an {@code Include} line, which is a path with optional {@code *} and {@code ?} wildcards.
 * Results are sorted, and wildcards do not match hidden files.
 */
final class IncludedFiles {

    private IncludedFiles() {}

    /** Returns the existing files that match the path. An empty result is not an error. */
    static List<Path> expand(Path path) {
        Path root = path.getRoot();
        List<Path> matches = root == null ? List.of() : List.of(root);
        for (Path segment : path) {
            List<Path> next = new ArrayList<>();
            matches.forEach(directory -> next.addAll(expandSegment(directory, segment.toString())));
            matches = next;
        }
        return matches.stream().filter(Files::isRegularFile).toList();
    }

    private static List<Path> expandSegment(Path directory, String segment) {
        if (segment.indexOf('*') < 0 && segment.indexOf('?') < 0) {
            Path child = directory.resolve(segment);
            return Files.exists(child) ? List.of(child) : List.of();
        }
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(entry -> matchesName(segment, String.valueOf(entry.getFileName())))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the directory " + directory, e);
        }
    }

    private static boolean matchesName(String pattern, String name) {
        return HostPatterns.matches(pattern, name) && (pattern.startsWith(".") || !name.startsWith("."));
    }
}
