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
    private final PluginOutput output;
    private final Consumer<String> progress;
    private final Thread thread;
    private Optional<Consumer<String>> configListener = Optional.empty();
    private String lastConfig = "";

    PluginHeartbeat(String name, RpcConnection connection, PluginOutput output, Consumer<String> progress) {
        this.connection = connection;
        this.output = output;
        this.progress = progress;
        this.thread = Thread.ofVirtual().name("plugin " + name).start(this::runLoop);
    }

    /**
     * Sets or clears the listener that receives the plugin's config whenever it changes. The previous listener is not
     * called after this returns.
     */
    synchronized void setConfigListener(Optional<Consumer<String>> listener) {
        configListener = listener;
    }

    private void runLoop() {
        try {
            while (true) {
                connection.call(RunningPlugin.SERVICE + "Heartbeat");
                forwardOutput();
                pollConfig();
                Thread.sleep(1000);
            }
        } catch (InterruptedException | IOException | PluginException e) {
            // This object was closed or the plugin exited. A caller that is waiting for the plugin gets the error from
            // its own call.
        }
    }

    private synchronized void pollConfig() throws IOException, PluginException {
        if (configListener.isPresent()) {
            String config = RunningPlugin.text(connection.call(RunningPlugin.SERVICE + "GetConfigRaw"));
            if (!config.equals(lastConfig)) {
                try {
                    configListener.get().accept(config);
                    lastConfig = config;
                } catch (UncheckedIOException e) {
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
    private synchronized void forwardOutput() throws IOException {
        List<String> newLines = output.readNewLines();
        newLines.forEach(progress);
    }

    /** Stops the heartbeat thread and forwards the plugin's remaining output. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            connection.close();
            forwardOutput();
        } catch (IOException e) {
            // There is no more output to forward.
        }
    }
}
