package io.skep.drivers.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Speaks to a plugin every second, as one that hears nothing for ten seconds ends itself, and passes on what it says. Has a connection and a
 * thread of its own, as a call that makes a machine takes minutes.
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

    /** From now on tells somebody what the plugin knows of its machine, each time that has changed; and nobody else once this returns. */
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
            // Closed, or the plugin ended: whoever waits for its work is told by that call.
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
                    // Tried again in a second; and at the end, whoever waits for the machine writes it and fails.
                }
            }
        }
    }

    /** One thread at a time: whoever closes this waits until the words that the other has taken are passed on. */
    private synchronized void passOn() throws IOException {
        List<String> more = said.next();
        more.forEach(lines);
    }

    /** Ends the thread, after the last words of the plugin were passed on. */
    @Override
    public void close() {
        thread.interrupt();
        try {
            connection.close();
            passOn();
        } catch (IOException gone) {
            // Nothing more is to be heard.
        }
    }
}
