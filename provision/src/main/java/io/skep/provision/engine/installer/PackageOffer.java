package io.skep.provision.engine.installer;

import io.skep.provision.engine.spec.EngineVersion;
import java.util.List;
import java.util.Optional;

/**
 * What a host's package manager has of one package.
 *
 * @param installed the installed version; empty if the package is not installed
 * @param versions the versions in the host's sources, newest first
 * @param updates the versions that it would install without being told one, best first. If the package is installed,
 *     they are newer than that version.
 */
public record PackageOffer(String name, Optional<String> installed, List<String> versions, List<String> updates) {

    /** Creates the offer of a package manager that always prefers the newest version. */
    public static PackageOffer ofNewest(String name, Optional<String> installed, List<String> versions) {
        List<String> newer = versions.stream()
                .filter(version ->
                        installed.isEmpty() || PackageVersion.NEWEST_FIRST.compare(version, installed.get()) < 0)
                .toList();
        return new PackageOffer(name, installed, versions, newer);
    }

    /** Returns the version that the host has after it installs or upgrades the package. */
    public Optional<String> candidate() {
        return updates.stream().findFirst().or(() -> installed);
    }

    /** Returns the best update that has the major version of the installed package. */
    public Optional<String> updateWithinMajor() {
        return installed.flatMap(present -> updates.stream()
                .filter(update -> EngineVersion.haveSameMajor(present, update))
                .findFirst());
    }
}
