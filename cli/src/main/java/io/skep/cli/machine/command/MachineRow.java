package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.LegacySwarmOptions;
import io.skep.cli.machine.host.MachineLook;
import io.skep.cli.machine.host.MachineState;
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
        Duration took) {

    /** Returns the row for a machine whose config cannot be loaded. */
    static MachineRow broken(String name, String error) {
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
    static MachineRow silent(MachineConfig machine, Duration patience) {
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
                patience);
    }

    /** Queries the machine and returns its row. */
    static MachineRow asked(MachineInvocation call, MachineConfig machine, String swarm) throws InterruptedException {
        long begun = System.nanoTime();
        MachineState state = MachineState.ERROR;
        String url = "";
        String version = "Unknown";
        String error = "";
        try {
            MachineLook driver = call.drivers().of(machine);
            state = driver.state(machine);
            if (state == MachineState.RUNNING) {
                url = driver.url(machine);
                version = "v" + call.drivers().version(machine, url);
            }
        } catch (MachineError failed) {
            error = failed.getMessage();
        }
        // If the machine has no URL and DOCKER_HOST is unset, both are empty. That must not count as active.
        boolean running = state == MachineState.RUNNING && !url.isEmpty();
        String current = call.around().environment().getOrDefault("DOCKER_HOST", "");
        boolean master = machine.truth("HostOptions", "SwarmOptions", "Master");
        boolean activeSwarm = running
                && master
                && LegacySwarmOptions.beside(url, machine.text("HostOptions", "SwarmOptions", "Host"))
                        .equals(current);
        return new MachineRow(
                machine.name(),
                running && url.equals(current),
                activeSwarm,
                machine.driverName(),
                state,
                url,
                machine.value("HostOptions", "SwarmOptions"),
                swarm,
                machine.value("HostOptions", "EngineOptions"),
                error,
                version,
                Duration.ofMillis((System.nanoTime() - begun) / 1_000_000));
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
        fields.put("ResponseTime", took.toMillis() + "ms");
        return fields;
    }
}
