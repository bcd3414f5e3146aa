package io.skep.drivers.machine;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * The process of a plugin, as it is written down before it makes a machine, so that the run after a killed one finds it.
 *
 * @param started when, as a process id may be given again
 * @param address where it listens
 */
record PluginProcessRecord(long pid, String started, String address) {

    private static final int PATIENCE = 15;

    static PluginProcessRecord of(Entries entries) {
        return new PluginProcessRecord(
                Values.longOf(entries, "pid").orElse(0L),
                Values.textOf(entries, "started").orElse(""),
                Values.textOf(entries, "address").orElse(""));
    }

    Entries toEntries() {
        return Entries.of(
                Map.of("pid", Values.number(pid), "started", Values.text(started), "address", Values.text(address)));
    }

    static String startOf(ProcessHandle handle) {
        return handle.info().startInstant().map(Object::toString).orElse("");
    }

    /**
     * Waits until it ends where it still runs, which it does soon after nobody calls for it, and gives what it knew of its machine at last: a cloud
     * may be answering it only now.
     */
    Optional<String> end() throws InterruptedException {
        Optional<ProcessHandle> left =
                ProcessHandle.of(pid).filter(handle -> startOf(handle).equals(started));
        if (left.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> last = Optional.empty();
        try {
            for (int seconds = 0; seconds < PATIENCE && left.get().isAlive(); seconds++) {
                Optional<String> now = lastConfig();
                last = now.isPresent() ? now : last;
                Thread.sleep(1000);
            }
            return last;
        } finally {
            left.get().destroyForcibly();
            while (left.get().isAlive()) {
                Thread.sleep(10);
            }
        }
    }

    private Optional<String> lastConfig() {
        try (RpcConnection connection = RpcConnection.to(address)) {
            return Optional.of(RunningPlugin.text(connection.call(RunningPlugin.SERVICE + "GetConfigRaw")))
                    .filter(config -> !config.isEmpty());
        } catch (IOException | PluginException gone) {
            return Optional.empty();
        }
    }
}
