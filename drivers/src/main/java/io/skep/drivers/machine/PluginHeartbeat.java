package io.skep.drivers.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Sends a heartbeat to a plugin every second and forwards the plugin's output. A plugin exits after ten seconds without
 * a heartbeat. This class uses its own connection and thread, because the call that creates a machine takes minutes.
 */
final class PluginHeartbeat implements AutoCloseable {

    private final RpcConnection connection;
    private final PluginOutput said;
    private final Consumer<String> lines;
    private final Thread thread;
    private Optional<Consumer<String>> learning = Optional.empty();
    private String known = "";

    PluginHeartbeat(String name, RpcConnection connection, PluginOutput said, Consumer<String> lines) {
        this.connection = connection;
        this.said = said;
        this.lines = lines;
        this.thread = Thread.ofVirtual().name("plugin " + name).start(this::beat);
    }

    /**
     * Sets or clears the listener that receives the plugin's config whenever it changes. The previous listener is not
     * called after this returns.
     */
    synchronized void tell(Optional<Consumer<String>> learned) {
        learning = learned;
    }

    private void beat() {
        try {
            while (true) {
                connection.call(RunningPlugin.SERVICE + "Heartbeat");
                passOn();
                learn();
                Thread.sleep(1000);
            }
        } catch (InterruptedException | IOException | PluginException over) {
            // This object was closed or the plugin exited. A caller that is waiting for the plugin gets the error from
            // its own call.
        }
    }

    private synchronized void learn() throws IOException, PluginException {
        if (learning.isPresent()) {
            String config = RunningPlugin.text(connection.call(RunningPlugin.SERVICE + "GetConfigRaw"));
            if (!config.equals(known)) {
                try {
                    learning.get().accept(config);
                    known = config;
                } catch (UncheckedIOException notWritten) {
                    // Retried in a second. The caller that waits for the machine also saves the config at the end, and
                    // fails if it cannot.
                }
            }
        }
    }

    /**
     * Forwards new output. Synchronized so that {@link #close} waits until the heartbeat thread has forwarded the lines
     * that it has read.
     */
    private synchronized void passOn() throws IOException {
        List<String> more = said.next();
        more.forEach(lines);
    }

    /** Stops the heartbeat thread and forwards the plugin's remaining output. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            connection.close();
            passOn();
        } catch (IOException gone) {
            // There is no more output to forward.
        }
    }
}
