package io.skep.plans.core.config.files;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Decides by name which files of a topology's directory are loaded. */
public final class DirectoryFiles {

    private DirectoryFiles() {}

    /** Selects the variable files that are loaded automatically, from lowest to highest precedence. */
    public static List<Path> variableFiles(List<Path> files) {
        return Stream.of("skep\\.skepvars(\\.json)?", ".*\\.auto\\.skepvars(\\.json)?")
                .flatMap(pattern -> files.stream()
                        .filter(file -> !isMetadata(file) && name(file).matches(pattern))
                        .sorted())
                .toList();
    }

    /**
     * Returns whether a file is a macOS resource fork or an editor's lock file. Their names end like the name of the
     * original file, so they would otherwise be loaded.
     */
    public static boolean isMetadata(Path file) {
        return name(file).startsWith("._") || name(file).startsWith(".#");
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
