package io.skep.provision.audit;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Simulates a host's response to {@link AuditProbe}. The response reflects the simulated engine's settings and lists no
 * containers.
 */
public final class SimulatedAudit {

    private static final String DAEMON = "/etc/docker/daemon.json";

    private SimulatedAudit() {}

    /**
     * Returns the response to the audit command, or empty for any other command.
     *
     * @param files the host's files, by path
     * @param engine the version of the running engine, or an empty string if none is running
     * @param swarm supplies the engine's swarm state on demand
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
