package io.skep.drivers.machine;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds and starts Docker Machine plugins, for both the {@code machine} driver and the {@code skep machine} commands.
 */
public interface Plugins {

    /**
     * Returns the installed plugins: executables named {@code docker-machine-driver-NAME}, and the drivers built into
     * {@code docker-machine}.
     *
     * @param path the directories to search, in PATH format
     */
    static Plugins onPath(String path) {
        return new PluginExecutables(path);
    }

    /** Returns whether the named plugin is installed on this machine. */
    boolean isInstalled(String name);

    /**
     * Starts the named plugin.
     *
     * @param progress receives the plugin's messages for the user
     */
    Plugin start(String name, Consumer<String> progress) throws RemoteException, InterruptedException;

    /**
     * Terminates a plugin that a killed run left running.
     *
     * @param process the value that {@link Plugin#processIdentity} returned
     * @return the plugin's final config for its machine, if the process was still running
     */
    Optional<String> terminateOrphan(Entries process) throws InterruptedException;
}
