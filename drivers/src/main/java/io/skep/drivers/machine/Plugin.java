package io.skep.drivers.machine;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A running Docker Machine driver plugin that manages one machine. Failures are thrown as {@link RemoteException}s that
 * carry the plugin's message.
 */
public interface Plugin extends AutoCloseable {

    /** Returns the flags that the plugin accepts when it creates a machine. */
    List<PluginFlag> flags() throws RemoteException;

    /** Restores the plugin's config for a machine. The config is JSON that only the plugin understands. */
    void loadConfig(String config) throws RemoteException;

    /** Restores a machine's config and returns this plugin. If that fails, closes the plugin. */
    default Plugin restoring(String config) throws RemoteException {
        try {
            loadConfig(config);
            return this;
        } catch (RemoteException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Returns the plugin's current config for the machine. */
    String config() throws RemoteException;

    /** Sets the options for the machine to create. */
    void configure(Entries options) throws RemoteException;

    /** Runs the plugin's pre-create check. */
    void preCreateCheck() throws RemoteException;

    /** Creates the machine. {@code configListener} is called on another thread whenever the plugin's config changes. */
    void create(Consumer<String> configListener) throws RemoteException;

    /**
     * Creates the machine, and removes it immediately if creation fails. The same plugin process does the removal,
     * because it has the most complete record of what it created.
     *
     * @param onRemoved runs once the incomplete machine has been removed
     */
    default void createOrRemove(Consumer<String> configListener, Runnable onRemoved) throws RemoteException {
        try {
            create(configListener);
        } catch (RemoteException createFailure) {
            try {
                // Save the config first: the removal may fail, and the last saved config can be a second old or more.
                configListener.accept(config());
                remove();
                onRemoved.run();
            } catch (RemoteException removeFailure) {
                createFailure.addSuppressed(removeFailure);
            }
            throw createFailure;
        }
    }

    void start() throws RemoteException;

    /** Shuts the machine down gracefully. */
    void stop() throws RemoteException;

    /** Powers the machine off immediately. */
    void kill() throws RemoteException;

    /** Restarts a running machine. */
    void restart() throws RemoteException;

    void remove() throws RemoteException;

    MachineState state() throws RemoteException;

    /** Returns the SSH connection details of the running machine. */
    SshAccess sshAccess() throws RemoteException;

    /**
     * Returns the URL of the machine's engine, such as {@code tcp://192.0.2.1:2376}, or an empty string if the machine
     * is not running.
     */
    String url() throws RemoteException;

    /** Returns the machine's IP address. */
    String address() throws RemoteException;

    /** Returns values that uniquely identify the plugin process, for {@link Plugins#terminateOrphan}. */
    Entries processIdentity();

    /** Terminates the plugin process. The machine is not affected. */
    @Override
    void close();

    /** The states of a machine, with their numbers in the plugin protocol and the names that Docker Machine prints. */
    enum MachineState {
        UNKNOWN(0, ""),
        RUNNING(1, "Running"),
        PAUSED(2, "Paused"),
        SAVED(3, "Saved"),
        STOPPED(4, "Stopped"),
        STOPPING(5, "Stopping"),
        STARTING(6, "Starting"),
        ERROR(7, "Error"),
        TIMEOUT(8, "Timeout");

        private final int number;
        private final String displayName;

        MachineState(int number, String displayName) {
            this.number = number;
            this.displayName = displayName;
        }

        @Override
        public String toString() {
            return displayName;
        }

        static MachineState of(int number) {
            return Stream.of(values())
                    .filter(state -> state.number == number)
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    /**
     * The SSH connection details of a machine.
     *
     * @param key the private key file; empty if an SSH agent holds the key
     */
    record SshAccess(String address, int port, String user, String key) {
        public Endpoint toEndpoint(HostTrust trust) {
            return new Endpoint(
                    address,
                    port,
                    user,
                    Optional.of(key).filter(path -> !path.isEmpty()).map(Path::of),
                    trust);
        }
    }
}
