package io.skep.provision.engine.simulated;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.debian.AptRepository;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.facts.HostFacts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * What a simulated computer can install: the same versions from each source, each with the commands of its real installer. Any repository serves
 * them.
 *
 * @param commands what each command does, by its line
 */
record SimulatedPackages(Map<String, Act> commands) {

    /** What there is to install, newest first. */
    static final List<String> OFFERED =
            List.of("29.0.2+dfsg1-1", "28.5.2+dfsg1-1", "27.5.1+dfsg1-1", "26.1.5+dfsg1-9", "20.10.24+dfsg1-1+b3");

    private static final Map<HostFacts, SimulatedPackages> KNOWN = new ConcurrentHashMap<>();

    /** An engine that is installed, and what is kept of where it came from. */
    record Installed(String version, String origin) {}

    /** What a command comes to. */
    record Answer(CommandResult output, Optional<Installed> installs) {}

    /** What a command does where the engine came from a source, whose word it is given. */
    private interface Act {
        Answer on(String origin);
    }

    static SimulatedPackages on(HostFacts facts) {
        return KNOWN.computeIfAbsent(facts, SimulatedPackages::made);
    }

    /** Empty for a command that installs nothing and prepares nothing. */
    Optional<Answer> answer(Command command, String origin) {
        String line = command.line();
        if (line.contains("apt update") && line.contains(AptRepository.LIST)) {
            return Optional.of(printed(""));
        }
        return Optional.ofNullable(commands.get(line))
                .map(act -> act.on(origin))
                .or(() -> SimulatedArchives.answer(line, origin));
    }

    private static SimulatedPackages made(HostFacts facts) {
        Map<String, Act> commands = new HashMap<>();
        for (EngineSource source : EngineSource.values()) {
            Entries spec = Entries.NONE.with(EngineSource.ATTRIBUTE, Values.text(source.word()));
            EngineSources.find(facts, spec).ifPresent(installer -> add(commands, installer, source, facts));
        }
        return new SimulatedPackages(commands);
    }

    private static void add(
            Map<String, Act> commands, EngineInstaller installer, EngineSource source, HostFacts facts) {
        String offer = source == EngineSource.DOCKER ? offer("docker-ce", "5:") : offer("docker.io", "");
        commands.put(installer.offer().line(), _ -> printed(offer));
        commands.put(installer.came().line(), origin -> told(origin.equals(source.word())));
        for (Command quiet : List.of(
                installer.release(),
                installer.lost(),
                installer.prepare(facts, false),
                installer.prepare(facts, true))) {
            commands.put(quiet.line(), _ -> printed(""));
        }
        installer.rootless().ifPresent(extras -> commands.put(extras.line(), _ -> printed("")));
        installer.patch(facts).ifPresent(patch -> commands.put(patch.line(), _ -> printed("")));
        installer
                .uninstall()
                .ifPresent(removal -> commands.put(
                        removal.line(), _ -> new Answer(new CommandResult(0, "", ""), Optional.of(new Installed("", "")))));
        List<String> versions = installer.versions(offer);
        versions.forEach(version ->
                commands.put(installer.install(Optional.of(version), offer).line(), _ -> installed(version, source)));
        commands.put(installer.install(Optional.empty(), offer).line(), _ -> installed(versions.getFirst(), source));
    }

    private static Answer installed(String version, EngineSource source) {
        return installed(upstream(version), source.word());
    }

    /** An engine was installed. */
    static Answer installed(String version, String origin) {
        return new Answer(
                new CommandResult(0, "Setting up the engine (" + version + ") ...\n", ""),
                Optional.of(new Installed(version, origin)));
    }

    /** The version of the engine in a package of {@link #OFFERED}. */
    static String upstream(String version) {
        return version.replaceFirst("^\\d+:", "").replaceFirst("-[^-]*$", "");
    }

    /** A command went well and printed something. */
    static Answer printed(String text) {
        return new Answer(new CommandResult(0, text, ""), Optional.empty());
    }

    /** A command only tells whether something is so. */
    static Answer told(boolean truth) {
        return new Answer(new CommandResult(truth ? 0 : 1, "", ""), Optional.empty());
    }

    private static String offer(String name, String epoch) {
        return OFFERED.stream()
                .map(version -> " " + name + " | " + epoch + version + " | http://simulated main/amd64 Packages\n")
                .collect(Collectors.joining());
    }
}
