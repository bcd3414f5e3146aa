package io.skep.cli.simulated;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Compose files of the kinds people publish, one folder each in {@code compose}. A folder's {@code stack.hcl} says the block where it is more than the file. */
public final class ComposeKinds {
    private ComposeKinds() {}

    /** The names of the folders. */
    public static List<String> kinds() throws IOException {
        try (Stream<Path> folders = Files.list(all())) {
            return folders.map(Path::getFileName).map(Path::toString).sorted().toList();
        }
    }

    /** Lays the files of one into a topology's folder, with its {@code stack.hcl}. */
    public static void lay(String kind, Path directory) throws IOException {
        copy(all().resolve(kind), directory);
        Path block = directory.resolve("stack.hcl");
        if (!Files.exists(block)) {
            Files.writeString(block, "stack \"" + kind + "\" { compose = \"compose.yaml\" }\n");
        }
    }

    private static void copy(Path from, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path to = directory.resolve(from.relativize(file).toString());
                Files.createDirectories(Objects.requireNonNull(to.getParent()));
                Files.copy(file, to);
            }
        }
    }

    private static Path all() {
        try {
            return Path.of(Objects.requireNonNull(ComposeKinds.class.getResource("/compose"))
                    .toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
