package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.binaries.BinaryArchive;
import io.skep.provision.engine.installer.debian.OfflinePackages;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.installer.script.InstallScript;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.facts.HostFacts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Simulates package installation by recognizing the commands of the real installers. Every source and every repository
 * provides the same versions.
 *
 * @param commands the handler for each command line
 */
record SimulatedPackages(Map<String, CommandHandler> commands) {

    /** The available versions, newest first. */
    static final List<String> AVAILABLE_VERSIONS =
            List.of("29.0.2+dfsg1-1", "28.5.2+dfsg1-1", "27.5.1+dfsg1-1", "26.1.5+dfsg1-9", "20.10.24+dfsg1-1+b3");

    private static final Map<HostFacts, SimulatedPackages> CACHE = new ConcurrentHashMap<>();

    /** An installed engine and the source that it came from. */
    record InstalledEngine(String version, String origin) {}

    /** The result of a command, and the engine that it installs, if any. */
    record PackageResponse(CommandResult output, Optional<InstalledEngine> installedEngine) {}

    /** Handles a command, given the name of the source that the installed engine came from. */
    private interface CommandHandler {
        PackageResponse handle(String origin);
    }

    static SimulatedPackages forHost(HostFacts facts) {
        return CACHE.computeIfAbsent(facts, SimulatedPackages::create);
    }

    /** Returns the response to an installer command, or empty for any other command. */
    Optional<PackageResponse> respond(Command command, String origin) {
        String line = command.line();
        if (line.endsWith("add_repository\n'")) {
            return Optional.of(success(""));
        }
        return Optional.ofNullable(commands.get(line))
                .map(handler -> handler.handle(origin))
                .or(() -> SimulatedArchives.respond(line, origin));
    }

    private static SimulatedPackages create(HostFacts facts) {
        Map<String, CommandHandler> commands = new HashMap<>();
        for (EngineSource source : EngineSource.values()) {

            EngineSources.find(facts, EngineSpec.NONE, source)
                    .ifPresent(installer -> registerCommands(commands, installer, source, facts));
        }
        return new SimulatedPackages(commands);
    }

    private static void registerCommands(
            Map<String, CommandHandler> commands, EngineInstaller installer, EngineSource source, HostFacts facts) {
        String listing =
                source == EngineSource.DOCKER ? versionListing("docker-ce", "5:") : versionListing("docker.io", "");
        commands.put(installer.listVersions().line(), _ -> success(listing));
        commands.put(installer.checkOrigin().line(), origin -> exitStatus(origin.equals(source.keyword())));
        for (Command noOp : List.of(
                installer.releaseHold(),
                installer.checkDns(),
                installer.prepare(facts, false),
                installer.prepare(facts, true))) {
            commands.put(noOp.line(), _ -> success(""));
        }
        if (installer instanceof EngineInstaller.WithRootlessExtras extras) {
            commands.put(extras.installRootlessExtras().line(), _ -> success(""));
        }
        if (installer instanceof EngineInstaller.WithSystemUpgrade upgrade) {
            commands.put(upgrade.upgradeSystem(facts).line(), _ -> success(""));
        }
        if (installer instanceof EngineInstaller.Removable removable) {
            commands.put(
                    removable.uninstall().line(),
                    _ -> new PackageResponse(new CommandResult(0, "", ""), Optional.of(new InstalledEngine("", ""))));
        }
        List<String> versions = installer.parseVersions(listing);
        versions.forEach(version ->
                commands.put(installer.install(Optional.of(version), listing).line(), _ -> installed(version, source)));
        commands.put(installer.install(Optional.empty(), listing).line(), _ -> installed(versions.getFirst(), source));
    }

    private static PackageResponse installed(String version, EngineSource source) {
        return installed(upstreamVersion(version), source.keyword());
    }

    /** Returns the response to a successful installation. */
    static PackageResponse installed(String version, String origin) {
        return new PackageResponse(
                new CommandResult(0, "Setting up the engine (" + version + ") ...\n", ""),
                Optional.of(new InstalledEngine(version, origin)));
    }

    /** Extracts the engine version from a package version in {@link #AVAILABLE_VERSIONS}. */
    static String upstreamVersion(String version) {
        return version.replaceFirst("^\\d+:", "").replaceFirst("-[^-]*$", "");
    }

    /** Returns a successful response with the given output. */
    static PackageResponse success(String text) {
        return new PackageResponse(new CommandResult(0, text, ""), Optional.empty());
    }

    /** Returns a response without output that succeeds if the condition is true. */
    static PackageResponse exitStatus(boolean condition) {
        return new PackageResponse(new CommandResult(condition ? 0 : 1, "", ""), Optional.empty());
    }

    /** Returns what {@code apt-cache policy} prints of the distribution's engine. containerd and runc never have updates. */
    static String policy(String origin, String installed) {
        boolean isInstalled = origin.equals(EngineSource.DISTRIBUTION.keyword()) && !installed.isEmpty();
        String header = "docker.io:\n  Installed: %s\n  Candidate: %s\n  Version table:\n"
                .formatted(isInstalled ? installed : "(none)", AVAILABLE_VERSIONS.getFirst());
        return AVAILABLE_VERSIONS.stream()
                .map(version -> "     " + version + " 500\n        500 http://simulated main/amd64 Packages\n")
                .collect(Collectors.joining("", header, ""));
    }

    private static String versionListing(String name, String epoch) {
        return AVAILABLE_VERSIONS.stream()
                .map(version -> " " + name + " | " + epoch + version + " | http://simulated main/amd64 Packages\n")
                .collect(Collectors.joining());
    }

    /**
     * Simulates installation from binary archives, offline packages and scripts. The files are always present and install
     * whichever version is requested.
     */
    private static final class SimulatedArchives {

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
                                .orElse(SimulatedPackages.upstreamVersion(
                                        SimulatedPackages.AVAILABLE_VERSIONS.getFirst())),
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
                return SimulatedPackages.installed(
                        SimulatedPackages.upstreamVersion(version.group(1)), packageDirectory);
            } else if (line.contains("apt-cache madison")) {
                return SimulatedPackages.success(SimulatedPackages.AVAILABLE_VERSIONS.stream()
                        .map(available ->
                                " docker.io | " + available + " | file:" + packageDirectory + " ./ Packages\n")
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
}
