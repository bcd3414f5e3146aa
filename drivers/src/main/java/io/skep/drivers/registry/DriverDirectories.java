package io.skep.drivers.registry;

import io.skep.drivers.Driver;
import io.skep.drivers.support.Installation;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.local.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the drivers that are not on skep's class path. Each is a directory of jars: the user's are in {@code ~/.skep/drivers} or
 * {@code SKEP_DRIVERS}, and those built on cloud SDKs ship in the installation. Listing the names loads no driver.
 *
 * @param userDirectory the directory of the user's drivers, which take precedence
 * @param bundled the names of the drivers that ship with skep
 * @param bundledDirectory the directory of the bundled drivers; empty when skep is used as a library
 */
record DriverDirectories(Path userDirectory, List<String> bundled, Optional<Path> bundledDirectory) {

    static DriverDirectories ofThisMachine(List<String> bundled) {
        Path userDirectory = Optional.ofNullable(System.getenv("SKEP_DRIVERS"))
                .filter(text -> !text.isBlank())
                .map(Path::of)
                .orElseGet(() -> LocalPaths.home().resolve(".skep/drivers"));
        return new DriverDirectories(userDirectory, bundled, Installation.resolve("drivers"));
    }

    SortedSet<String> names() {
        TreeSet<String> names = new TreeSet<>(bundled);
        names.addAll(LocalDirectory.subdirectoryNames(userDirectory));
        return names;
    }

    /** Loads a driver. Returns empty if no driver has that name. */
    Optional<Driver> load(String name) {
        Path userDriver = userDirectory.resolve(name);
        // Match the name against the directory's listing, instead of testing whether the path
        // exists. Otherwise a topology could use a name such as ../x to load code from anywhere.
        if (LocalDirectory.subdirectoryNames(userDirectory).contains(name)) {
            return Optional.of(IsolatedDriverLoader.load(name, userDriver));
        }
        if (!bundled.contains(name)) {
            return Optional.empty();
        }
        Path jars = bundledDirectory
                .orElseThrow(() -> new UserError("The driver \"" + name + "\" ships with an installed skep."
                        + " Set the system property skep.installation to the directory of one."))
                .resolve(name);
        if (!Files.isDirectory(jars)) {
            throw new UserError("The driver \"" + name + "\" is missing: " + jars + " does not exist. Reinstall skep.");
        }
        return Optional.of(IsolatedDriverLoader.load(name, jars));
    }
}
