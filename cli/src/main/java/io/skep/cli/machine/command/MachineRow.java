package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.LegacySwarmOptions;
import io.skep.cli.machine.host.MachineReader;
import io.skep.cli.machine.host.MachineState;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One row of the {@code ls} output.
 *
 * @param swarm the name of the master of the machine's legacy Swarm
 */
record MachineRow(
        String name,
        boolean activeHost,
        boolean activeSwarm,
        String driver,
        MachineState state,
        String url,
        @Nullable Object swarmOptions,
        String swarm,
        @Nullable Object engineOptions,
        String error,
        String version,
        Duration responseTime) {

    /** Returns the row for a machine whose config cannot be loaded. */
    static MachineRow unreadable(String name, String error) {
        return new MachineRow(
                name,
                false,
                false,
                "not found",
                MachineState.ERROR,
                "",
                null,
                "",
                null,
                error.replace("\n", ""),
                "",
                Duration.ZERO);
    }

    /** Returns the row for a machine that did not respond in time. */
    static MachineRow timedOut(MachineConfig machine, Duration timeout) {
        return new MachineRow(
                machine.name(),
                false,
                false,
                machine.driverName(),
                MachineState.TIMEOUT,
                "",
                null,
                "",
                null,
                "",
                "",
                timeout);
    }

    /** Queries the machine and returns its row. */
    static MachineRow query(MachineInvocation invocation, MachineConfig machine, String swarm)
            throws InterruptedException {
        long start = System.nanoTime();
        MachineState state = MachineState.ERROR;
        String url = "";
        String version = "Unknown";
        String error = "";
        try {
            MachineReader reader = invocation.drivers().reader(machine);
            state = reader.state(machine);
            if (state == MachineState.RUNNING) {
                url = reader.url(machine);
                version = "v" + invocation.drivers().version(machine, url);
            }
        } catch (MachineError e) {
            error = e.getMessage();
        }
        // If the machine has no URL and DOCKER_HOST is unset, both are empty. That must not count as active.
        boolean running = state == MachineState.RUNNING && !url.isEmpty();
        String dockerHost = invocation.commandContext().environment().getOrDefault("DOCKER_HOST", "");
        boolean master = machine.bool("HostOptions", "SwarmOptions", "Master");
        boolean activeSwarm = running
                && master
                && LegacySwarmOptions.withManagerPort(url, machine.text("HostOptions", "SwarmOptions", "Host"))
                        .equals(dockerHost);
        return new MachineRow(
                machine.name(),
                running && url.equals(dockerHost),
                activeSwarm,
                machine.driverName(),
                state,
                url,
                machine.value("HostOptions", "SwarmOptions"),
                swarm,
                machine.value("HostOptions", "EngineOptions"),
                error,
                version,
                Duration.ofMillis((System.nanoTime() - start) / 1_000_000));
    }

    /** Returns the fields that a {@code --format} template can use. */
    Map<String, @Nullable Object> fields() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("Name", name);
        fields.put("Active", activeSwarm ? "* (swarm)" : activeHost ? "*" : "-");
        fields.put("ActiveHost", activeHost);
        fields.put("ActiveSwarm", activeSwarm);
        fields.put("DriverName", driver);
        fields.put("State", state.toString());
        fields.put("URL", url);
        fields.put("SwarmOptions", swarmOptions);
        fields.put("Swarm", swarm);
        fields.put("EngineOptions", engineOptions);
        fields.put("Error", error);
        fields.put("DockerVersion", version);
        fields.put("ResponseTime", responseTime.toMillis() + "ms");
        return fields;
    }
}
