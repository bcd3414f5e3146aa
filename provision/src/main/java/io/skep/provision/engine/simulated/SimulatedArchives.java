package io.skep.provision.engine.simulated;

import io.skep.provision.engine.installer.binaries.BinaryArchive;
import io.skep.provision.engine.installer.debian.OfflinePackages;
import io.skep.provision.engine.installer.script.InstallScript;
import io.skep.provision.engine.simulated.SimulatedPackages.PackageResponse;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineVersion;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Simulates installation from binary archives, offline packages and scripts. The files are always present and install
 * whichever version is requested.
 */
final class SimulatedArchives {

    private static final String ARCHIVE_DIRECTORY = "(" + BinaryArchive.VERSIONS_DIRECTORY + "/\\p{XDigit}+)";
    private static final Pattern INSTALL_COMMAND =
            Pattern.compile("echo using Docker Engine (\\S+) in " + ARCHIVE_DIRECTORY);
    private static final Pattern LIST_COMMAND = Pattern.compile("for folder in " + ARCHIVE_DIRECTORY);
    private static final Pattern UP_TO_DATE_CHECK = Pattern.compile("readlink .* = " + ARCHIVE_DIRECTORY);

    private static final Pattern PACKAGE_DIRECTORY =
            Pattern.compile(OfflinePackages.PACKAGES_DIRECTORY + "/\\p{XDigit}{16}");
    private static final Pattern PACKAGE = Pattern.compile("docker\\.io=([^\\s']+)");

    private static final Pattern VERSION = Pattern.compile("VERSION=([^\\s']*)");

    private SimulatedArchives() {}

    /**
     * Returns the response to a command from one of these installers, or empty for any other command.
     *
     * @param origin where the installed engine came from: a source keyword, or the directory of its archive or packages
     */
    static Optional<PackageResponse> respond(String line, String origin) {
        if (line.contains(BinaryArchive.VERSIONS_DIRECTORY)) {
            return Optional.of(respondToArchive(line, origin));
        } else if (line.contains(OfflinePackages.PACKAGES_DIRECTORY)) {
            return Optional.of(respondToPackages(line, origin));
        } else if (line.startsWith("sha256sum ")
                || (line.contains("apt-mark unhold") && !line.contains("apt install"))) {
            return Optional.of(SimulatedPackages.success(""));
        } else if (line.startsWith("echo ")) {
            return Optional.of(SimulatedPackages.success(line.substring("echo ".length()) + "\n"));
        }
        return line.contains(InstallScript.STATUS_FILE) || line.contains(InstallScript.SCRIPT_PATH_PREFIX)
                ? Optional.of(respondToScript(line, origin))
                : Optional.empty();
    }

    private static PackageResponse respondToScript(String line, String origin) {
        Matcher version = VERSION.matcher(line);
        if (version.find()) {
            return SimulatedPackages.installed(
                    SimulatedPackages.AVAILABLE_VERSIONS.stream()
                            .map(SimulatedPackages::upstreamVersion)
                            .filter(available -> EngineVersion.matches(version.group(1), available))
                            .findFirst()
                            .orElse(SimulatedPackages.upstreamVersion(SimulatedPackages.AVAILABLE_VERSIONS.getFirst())),
                    EngineSource.SCRIPT.keyword());
        }
        return SimulatedPackages.exitStatus(
                !line.contains(InstallScript.STATUS_FILE) || origin.equals(EngineSource.SCRIPT.keyword()));
    }

    private static PackageResponse respondToPackages(String line, String origin) {
        Matcher directory = PACKAGE_DIRECTORY.matcher(line);
        String packageDirectory = directory.find() ? directory.group() : "";
        Matcher version = PACKAGE.matcher(line);
        if (version.find()) {
            return SimulatedPackages.installed(SimulatedPackages.upstreamVersion(version.group(1)), packageDirectory);
        } else if (line.contains("apt-cache madison")) {
            return SimulatedPackages.success(SimulatedPackages.AVAILABLE_VERSIONS.stream()
                    .map(available -> " docker.io | " + available + " | file:" + packageDirectory + " ./ Packages\n")
                    .collect(Collectors.joining()));
        } else if (line.contains("readlink")) {
            return SimulatedPackages.exitStatus(origin.equals(packageDirectory));
        }
        return SimulatedPackages.exitStatus(
                !line.startsWith("test -L ") || origin.startsWith(OfflinePackages.PACKAGES_DIRECTORY));
    }

    private static PackageResponse respondToArchive(String line, String origin) {
        Matcher install = INSTALL_COMMAND.matcher(line);
        Matcher list = LIST_COMMAND.matcher(line);
        Matcher upToDateCheck = UP_TO_DATE_CHECK.matcher(line);
        if (install.find()) {
            return SimulatedPackages.installed(install.group(1), install.group(2));
        } else if (list.find()) {
            return SimulatedPackages.success(SimulatedPackages.AVAILABLE_VERSIONS.stream()
                    .map(version -> list.group(1) + " " + SimulatedPackages.upstreamVersion(version) + "\n")
                    .collect(Collectors.joining()));
        } else if (upToDateCheck.find()) {
            return SimulatedPackages.exitStatus(origin.equals(upToDateCheck.group(1)));
        }
        return SimulatedPackages.exitStatus(
                !line.startsWith("test -L ") || origin.startsWith(BinaryArchive.VERSIONS_DIRECTORY));
    }
}
