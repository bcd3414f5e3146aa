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

    private static final String DAEMON_JSON = "/etc/docker/daemon.json";

    private SimulatedAudit() {}

    /**
     * Returns the response to the audit command, or empty for any other command.
     *
     * @param files the host's files, by path
     * @param engineVersion the version of the running engine, or an empty string if none is running
     * @param swarmState supplies the engine's swarm state on demand
     */
    public static Optional<CommandResult> respond(
            Command command, SortedMap<String, String> files, String engineVersion, Supplier<String> swarmState) {
        if (!command.line().equals(AuditProbe.COMMAND.line())) {
            return Optional.empty();
        }
        StringBuilder output = new StringBuilder();
        String settings = files.getOrDefault(DAEMON_JSON, "").replace('\n', ' ');
        if (!settings.isEmpty()) {
            output.append("file 644 root:root " + DAEMON_JSON + "\ndaemon ")
                    .append(settings)
                    .append('\n');
        }
        if (!engineVersion.isEmpty()) {
            output.append("""
                    info {"version":"%s","driver":"overlay2","logging":"json-file","swarm":"%s",\
                    "security":["name=seccomp,profile=builtin"]}
                    """.formatted(engineVersion, swarmState.get()));
        }
        return Optional.of(new CommandResult(0, output.toString(), ""));
    }
}
