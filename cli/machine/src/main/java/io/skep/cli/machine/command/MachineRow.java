package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.LegacySwarmOptions;
import io.skep.cli.machine.host.MachineReader;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugin.MachineState;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One row of the {@code ls} output.
 *
 * @param swarmMaster the name of the master of the machine's legacy Swarm
 */
record MachineRow(
        String name,
        boolean activeHost,
        boolean activeSwarm,
        String driver,
        MachineState state,
        String url,
        @Nullable Object swarmOptions,
        String swarmMaster,
        @Nullable Object engineOptions,
        String error,
        String dockerVersion,
        Duration responseTime) {

    /** Returns the row for a machine whose config cannot be loaded. */
    static MachineRow unreadable(String name, String error) {
        return withoutAnswer(name, "not found", MachineState.ERROR, error.replace("\n", ""), Duration.ZERO);
    }

    /** Returns the row for a machine that did not respond in time. */
    static MachineRow timedOut(MachineConfig machine, Duration timeout) {
        return withoutAnswer(machine.name(), machine.driverName(), MachineState.TIMEOUT, /* error= */ "", timeout);
    }

    private static MachineRow withoutAnswer(
            String name, String driver, MachineState state, String error, Duration time) {
        return new MachineRow(name, false, false, driver, state, "", null, "", null, error, "", time);
    }

    /** Queries the machine and returns its row. */
    static MachineRow query(MachineInvocation invocation, MachineConfig machine, String swarmMaster)
            throws InterruptedException {
        long start = System.nanoTime();
        MachineState state = MachineState.ERROR;
        String url = "";
        String dockerVersion = "Unknown";
        String error = "";
        try {
            MachineReader reader = invocation.drivers().reader(machine);
            state = reader.state(machine);
            if (state == MachineState.RUNNING) {
                url = reader.url(machine);
                dockerVersion = "v" + invocation.drivers().engineVersion(machine, url);
            }
        } catch (MachineError e) {
            error = e.getMessage();
        }
        // If the machine has no URL and DOCKER_HOST is unset, both are empty. That must not count as active.
        boolean running = state == MachineState.RUNNING && !url.isEmpty();
        String dockerHost = invocation.commandContext().environment().getOrDefault("DOCKER_HOST", "");
        boolean isMaster = machine.bool("HostOptions", "SwarmOptions", "Master");
        boolean activeSwarm = running
                && isMaster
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
                swarmMaster,
                machine.value("HostOptions", "EngineOptions"),
                error,
                dockerVersion,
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
        fields.put("Swarm", swarmMaster);
        fields.put("EngineOptions", engineOptions);
        fields.put("Error", error);
        fields.put("DockerVersion", dockerVersion);
        fields.put("ResponseTime", responseTime.toMillis() + "ms");
        return fields;
    }
}
