package io.skep.drivers.machine;

import io.skep.plans.schema.SpecReader;
import io.skep.plans.schema.SpecReader.Named;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Identifies a plugin process. It is saved before the plugin creates a machine, so that the run after a killed one can
 * find the process.
 *
 * @param startTime the start time, which is needed because process IDs are reused
 * @param address the address that the plugin listens on
 */
record PluginProcessIdentity(long pid, @Named("started") String startTime, String address) {

    private static final int TIMEOUT_SECONDS = 15;
    private static final SpecReader<PluginProcessIdentity> READER = SpecReader.of(PluginProcessIdentity.class);

    static PluginProcessIdentity of(Entries entries) {
        return READER.read(entries);
    }

    Entries toEntries() {
        return Entries.of(
                Map.of("pid", Values.number(pid), "started", Values.text(startTime), "address", Values.text(address)));
    }

    static String startTimeOf(ProcessHandle handle) {
        return handle.info().startInstant().map(Object::toString).orElse("");
    }

    /**
     * Waits for the process to exit, which it does soon after heartbeats stop, and kills it if it does not. Polls its
     * config meanwhile and returns the last one, because a pending cloud request may still add details such as the
     * machine's ID.
     */
    Optional<String> terminate() throws InterruptedException {
        Optional<ProcessHandle> process =
                ProcessHandle.of(pid).filter(handle -> startTimeOf(handle).equals(startTime));
        if (process.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> latestConfig = Optional.empty();
        try {
            for (int seconds = 0; seconds < TIMEOUT_SECONDS && process.get().isAlive(); seconds++) {
                Optional<String> config = fetchConfig();
                latestConfig = config.isPresent() ? config : latestConfig;
                Thread.sleep(1000);
            }
            return latestConfig;
        } finally {
            process.get().destroyForcibly();
            while (process.get().isAlive()) {
                Thread.sleep(10);
            }
        }
    }

    private Optional<String> fetchConfig() {
        try (RpcConnection connection = RpcConnection.connect(address)) {
            return Optional.of(RunningPlugin.text(connection.call(RunningPlugin.SERVICE + "GetConfigRaw")))
                    .filter(config -> !config.isEmpty());
        } catch (IOException | PluginException e) {
            return Optional.empty();
        }
    }
}
