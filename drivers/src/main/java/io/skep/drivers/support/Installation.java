package io.skep.drivers.support;

import java.nio.file.Path;
import java.util.Optional;

/** The directory that skep is installed in. skep only reads from it. */
public final class Installation {

    private Installation() {}

    /** Resolves a path inside the installation. Empty when skep is used as a library, without its launcher. */
    public static Optional<Path> resolve(String relative) {
        return Optional.ofNullable(System.getProperty("skep.installation"))
                .map(root -> Path.of(root, relative).toAbsolutePath());
    }
}
