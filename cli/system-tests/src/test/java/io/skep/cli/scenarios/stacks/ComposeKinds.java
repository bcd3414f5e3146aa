package io.skep.cli.scenarios.stacks;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Provides samples of commonly published kinds of Compose files, one per subdirectory of the {@code compose} resource.
 * A sample has its own {@code stack.hcl} if its {@code stack} block needs more than the Compose file's name.
 */
public final class ComposeKinds {
    private ComposeKinds() {}

    /** Returns the names of the sample directories, sorted. */
    public static List<String> kinds() throws IOException {
        try (Stream<Path> directories = Files.list(samplesRoot())) {
            return directories
                    .map(Path::getFileName)
                    .map(Path::toString)
                    .sorted()
                    .toList();
        }
    }

    /** Copies a sample into a topology directory, and writes a default {@code stack.hcl} if the sample has none. */
    public static void copyInto(String kind, Path directory) throws IOException {
        copyTree(samplesRoot().resolve(kind), directory);
        Path stackFile = directory.resolve("stack.hcl");
        if (!Files.exists(stackFile)) {
            Files.writeString(stackFile, "stack \"" + kind + "\" { compose = \"compose.yaml\" }\n");
        }
    }

    private static void copyTree(Path source, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = directory.resolve(source.relativize(file).toString());
                Files.createDirectories(Objects.requireNonNull(target.getParent()));
                Files.copy(file, target);
            }
        }
    }

    private static Path samplesRoot() {
        try {
            return Path.of(Objects.requireNonNull(ComposeKinds.class.getResource("/compose"))
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
