package io.skep.cli.scenarios.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Gives shapes a stack whose file has a password. Shapes have no directory, so the files are in temporary ones. */
final class MountedFileStacks {
    private static final Map<String, String> BLOCKS = new ConcurrentHashMap<>();

    private MountedFileStacks() {}

    /** Returns the block of the stack for a version of the file. */
    static String block(String version) {
        return BLOCKS.computeIfAbsent(version, MountedFileStacks::create);
    }

    private static String create(String version) {
        try {
            Path directory = Files.createTempDirectory("skep-mounted");
            Path settings = Files.writeString(
                    directory.resolve("app.conf"),
                    "password = " + TopologyShape.SECRET_PREFIX + "\nversion = " + version + "\n");
            Path compose =
                    Files.writeString(directory.resolve("compose.yaml"), "configs: { settings: { file: app.conf } }\n");
            Stream.of(directory, settings, compose)
                    .forEach(path -> path.toFile().deleteOnExit());
            return "stack \"files\" { compose = \"%s\" }\n".formatted(compose);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
