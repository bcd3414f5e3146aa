package io.skep.provision.audit;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** What a host of a simulated world answers to this package's look: its engine's settings are true, and nothing runs in containers. */
public final class SimulatedAudit {

    private static final String DAEMON = "/etc/docker/daemon.json";

    private SimulatedAudit() {}

    /**
     * Its answer; empty for any other command.
     *
     * @param files of the host, by path
     * @param engine the version of the running engine; empty where none runs
     * @param swarm the engine's own place in a swarm, asked where somebody wants to know
     */
    public static Optional<CommandResult> answer(
            Command command, SortedMap<String, String> files, String engine, Supplier<String> swarm) {
        if (!command.line().equals(AuditProbe.COMMAND.line())) {
            return Optional.empty();
        }
        StringBuilder told = new StringBuilder();
        String settings = files.getOrDefault(DAEMON, "").replace('\n', ' ');
        if (!settings.isEmpty()) {
            told.append("file 644 root:root " + DAEMON + "\ndaemon ")
                    .append(settings)
                    .append('\n');
        }
        if (!engine.isEmpty()) {
            told.append("""
                    info {"version":"%s","driver":"overlay2","logging":"json-file","swarm":"%s",\
                    "security":["name=seccomp,profile=builtin"]}
                    """.formatted(engine, swarm.get()));
        }
        return Optional.of(new CommandResult(0, told.toString(), ""));
    }
}
