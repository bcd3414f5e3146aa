package io.skep.drivers.generic.sshconfig;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The files that a word of an {@code Include} line names: a path, or one with {@code *} and {@code ?} in it; sorted, hidden ones left out. */
final class IncludedFiles {

    private IncludedFiles() {}

    /** Those there are; none is no error. */
    static List<Path> of(Path path) {
        Path root = path.getRoot();
        List<Path> found = root == null ? List.of() : List.of(root);
        for (Path part : path) {
            List<Path> next = new ArrayList<>();
            found.forEach(folder -> next.addAll(within(folder, part.toString())));
            found = next;
        }
        return found.stream().filter(Files::isRegularFile).toList();
    }

    private static List<Path> within(Path folder, String part) {
        if (part.indexOf('*') < 0 && part.indexOf('?') < 0) {
            Path one = folder.resolve(part);
            return Files.exists(one) ? List.of(one) : List.of();
        }
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> inside = Files.list(folder)) {
            return inside.filter(each -> names(part, String.valueOf(each.getFileName())))
                    .sorted()
                    .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read the folder " + folder, failed);
        }
    }

    private static boolean names(String pattern, String name) {
        return HostPatterns.matches(pattern, name) && (pattern.startsWith(".") || !name.startsWith("."));
    }
}
