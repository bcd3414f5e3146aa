package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.debian.AptRepository;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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
        if (line.contains("apt update") && line.contains(AptRepository.SOURCES_FILE)) {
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

    private static String versionListing(String name, String epoch) {
        return AVAILABLE_VERSIONS.stream()
                .map(version -> " " + name + " | " + epoch + version + " | http://simulated main/amd64 Packages\n")
                .collect(Collectors.joining());
    }
}
