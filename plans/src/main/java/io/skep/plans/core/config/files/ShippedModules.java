package io.skep.plans.core.config.files;

import io.skep.plans.local.ClassPathDirectory;
import io.skep.plans.local.LocalDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The modules that ship with skep: one directory of class-path resources each. Their files are read in place, under
 * paths such as {@code skep://caddy/main.hcl}, which are the same on every machine.
 */
public final class ShippedModules {

    /** No local module's directory starts like this, because a normalized path has no double slash. */
    public static final String PREFIX = "skep://";

    private ShippedModules() {}

    /** Returns the names of the modules, sorted. */
    public static List<String> names() {
        return LocalDirectory.subdirectoryNames(root());
    }

    /** Returns where a path is stored, or empty if it does not lead into the shipped modules. */
    public static Optional<Path> locate(String path) {
        return Optional.of(path)
                .filter(text -> text.startsWith(PREFIX))
                .map(text -> root().resolve(text.substring(PREFIX.length())).normalize())
                .filter(file -> file.startsWith(root()));
    }

    private static Path root() {
        return ClassPathDirectory.of(ShippedModules.class, "/io/skep/plans/modules");
    }
}
