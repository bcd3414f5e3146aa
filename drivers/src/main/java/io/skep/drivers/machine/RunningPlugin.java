package io.skep.drivers.machine;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A plugin that runs as a child process and is called by RPC over a local port. */
final class RunningPlugin implements Plugin {

    static final String SERVICE = "RPCServerDriver.";
    private static final Value VERSION = Values.number(1);

    private final String name;
    private final Process process;
    private final String address;
    private final PluginOutput output;
    private final RpcConnection rpc;
    private final PluginHeartbeat heartbeat;

    RunningPlugin(String name, Process process, String address, PluginOutput output, Consumer<String> progress)
            throws IOException {
        this.name = name;
        this.process = process;
        this.address = address;
        this.output = output;
        this.rpc = RpcConnection.connect(address);
        try {
            Value version = rpc.call(SERVICE + "GetVersion");
            if (!version.equals(VERSION)) {
                throw new IOException("it uses version " + text(version)
                        + " of the Docker Machine plugin protocol, but skep supports only version 1");
            }
        } catch (PluginException e) {
            throw new IOException(e.pluginMessage(), e);
        }
        this.heartbeat = new PluginHeartbeat(name, RpcConnection.connect(address), output, progress);
    }

    /** Converts a string or number in a response to text. Returns an empty string for a zero value, which Go omits. */
    static String text(Value value) {
        return switch (value) {
            case Text(String text) -> text;
            case Numeric number -> number.plain();
            default -> "";
        };
    }

    private interface RpcCall {
        Value execute() throws IOException, PluginException;
    }

    private Value invoke(RpcCall call) throws RemoteException {
        try {
            return call.execute();
        } catch (PluginException e) {
            // The lines after the first are a stack trace.
            String message = e.pluginMessage().lines().findFirst().orElse("");
            throw new RemoteException("The plugin " + name + " failed: " + message, false, e);
        } catch (IOException e) {
            throw new RemoteException("The plugin " + name + " exited unexpectedly", false, e);
        }
    }

    private Value invoke(String method) throws RemoteException {
        return invoke(() -> rpc.call(SERVICE + method));
    }

    @Override
    public List<PluginFlag> flags() throws RemoteException {
        return invoke("GetCreateFlags") instanceof Items(List<Value> flags)
                ? flags.stream().flatMap(flag -> PluginFlag.of(flag).stream()).toList()
                : List.of();
    }

    @Override
    public void loadConfig(String config) throws RemoteException {
        invoke(() -> rpc.call(SERVICE + "SetConfigRaw", config));
    }

    @Override
    public String config() throws RemoteException {
        return text(invoke("GetConfigRaw"));
    }

    @Override
    public void configure(Entries options) throws RemoteException {
        invoke(() -> rpc.call(SERVICE + "SetConfigFromFlags", options));
    }

    @Override
    public void preCreateCheck() throws RemoteException {
        invoke("PreCreateCheck");
    }

    @Override
    public void create(Consumer<String> configListener) throws RemoteException {
        heartbeat.setConfigListener(Optional.of(configListener));
        try {
            invoke("Create");
        } finally {
            heartbeat.setConfigListener(Optional.empty());
        }
    }

    @Override
    public void start() throws RemoteException {
        invoke("Start");
    }

    @Override
    public void stop() throws RemoteException {
        invoke("Stop");
    }

    @Override
    public void kill() throws RemoteException {
        invoke("Kill");
    }

    @Override
    public void restart() throws RemoteException {
        invoke("Restart");
    }

    @Override
    public void remove() throws RemoteException {
        invoke("Remove");
    }

    @Override
    public String url() throws RemoteException {
        return text(invoke("GetURL"));
    }

    @Override
    public String address() throws RemoteException {
        return text(invoke("GetIP"));
    }

    @Override
    public MachineState state() throws RemoteException {
        return MachineState.of(((Numeric) invoke("GetState")).number().intValue());
    }

    @Override
    public SshAccess sshAccess() throws RemoteException {
        return new SshAccess(
                text(invoke("GetSSHHostname")),
                ((Numeric) invoke("GetSSHPort")).number().intValue(),
                text(invoke("GetSSHUsername")),
                text(invoke("GetSSHKeyPath")));
    }

    @Override
    public Entries processIdentity() {
        return new PluginProcessIdentity(process.pid(), PluginProcessIdentity.startTimeOf(process.toHandle()), address)
                .toEntries();
    }

    @Override
    public void close() {
        heartbeat.close();
        try (rpc) {
            rpc.call(SERVICE + "Close");
        } catch (IOException | PluginException e) {
            // The plugin exits before it responds.
        }
        try {
            if (!process.waitFor(2, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
            output.delete();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete the output files of the plugin " + name, e);
        } catch (InterruptedException e) {
            // The plugin exits by itself soon. Until then, the next run can query it for what it created.
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Sends a heartbeat to a plugin every second and forwards the plugin's output. A plugin exits after ten seconds without
     * a heartbeat. This class uses its own connection and thread, because the call that creates a machine takes minutes.
     */
    private static final class PluginHeartbeat implements AutoCloseable {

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
                // This object was closed or the plugin exited. A caller that is waiting for the plugin gets the error
                // from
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
                        // Retried in a second. The caller that waits for the machine also saves the config at the end,
                        // and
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
}
