package io.skep.drivers.machine;

import io.skep.drivers.Found;
import io.skep.drivers.Site;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.drivers.machine.Plugin.SshAccess;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Operations on a machine that a plugin created or started to create. */
record PluginManagedMachine(Plugins plugins, HostKeyScanner hostKeyScanner, Site site, MachineDirectory directory) {

    private static final Duration POWER_TIMEOUT = Duration.ofMinutes(10);

    /** Returns the machine's current state. */
    Found observe() throws RemoteException, InterruptedException {
        if (!MachineMetadata.isCreated(directory)) {
            return toFound(Optional.empty());
        }
        try (Plugin plugin = startPlugin()) {
            return observe(plugin);
        }
    }

    /**
     * Returns the machine's state for a listing. If its plugin fails, the machine is reported as existing but
     * unreachable, so that it does not hide the others.
     */
    Found observeForListing() throws InterruptedException {
        try {
            return observe();
        } catch (RemoteException e) {
            return toFound(Optional.empty());
        }
    }

    private Found observe(Plugin plugin) throws RemoteException {
        if (plugin.state() != MachineState.RUNNING
                || directory.metadataValue(MachineMetadata.HOST_KEY).isEmpty()) {
            return toFound(Optional.empty());
        }
        HostTrust trust = new HostTrust.PublicKey(directory.metadataValue(MachineMetadata.HOST_KEY));
        return toFound(Optional.of(plugin.sshAccess().toEndpoint(trust)));
    }

    private Found toFound(Optional<Endpoint> endpoint) {
        Entries settings =
                Entries.NONE.with(MachineSettings.PLUGIN, directory.metadata().get(MachineMetadata.PLUGIN));
        return new Found(directory.name(), endpoint.isPresent(), endpoint, Optional.empty(), settings);
    }

    private Plugin startPlugin() throws RemoteException, InterruptedException {
        return plugins.start(directory.metadataValue(MachineMetadata.PLUGIN), site::progress)
                .restoring(directory.metadataValue(MachineMetadata.CONFIG));
    }

    /** Starts the machine if it is not running and waits for SSH. Stores the host key on the first start. */
    Found start() throws RemoteException, InterruptedException {
        try (Plugin plugin = startPlugin()) {
            Found current = observe(plugin);
            if (current.ready()) {
                return current;
            }
            ensureRunning(plugin);
            SshAccess sshAccess = plugin.sshAccess();
            String key = hostKeyScanner.fetch(sshAccess.address(), sshAccess.port());
            String storedKey = directory.metadataValue(MachineMetadata.HOST_KEY);
            MachineDirectory updated = directory.saveMetadata(Entries.of(Map.of(
                    MachineMetadata.CONFIG,
                    Values.text(plugin.config()),
                    MachineMetadata.HOST_KEY,
                    Values.text(storedKey.isEmpty() ? key : storedKey))));
            return new PluginManagedMachine(plugins, hostKeyScanner, site, updated).observe(plugin);
        }
    }

    private void ensureRunning(Plugin plugin) throws RemoteException, InterruptedException {
        MachineState state = plugin.state();
        if (state != MachineState.RUNNING && state != MachineState.STARTING) {
            plugin.start();
        }
        awaitState(plugin, MachineState.RUNNING, "did not start");
    }

    /** Shuts the machine down if necessary and waits until it has stopped. */
    void stop() throws RemoteException, InterruptedException {
        try (Plugin plugin = startPlugin()) {
            MachineState state = plugin.state();
            if (state != MachineState.STOPPED && state != MachineState.STOPPING) {
                plugin.stop();
            }
            awaitState(plugin, MachineState.STOPPED, "did not stop");
        }
    }

    private void awaitState(Plugin plugin, MachineState desired, String timeoutMessage)
            throws RemoteException, InterruptedException {
        if (!RetryPolicy.ofTimeout(TimeLimits.scale(POWER_TIMEOUT), Duration.ofSeconds(1))
                .await(() -> plugin.state() == desired)) {
            throw new RemoteException(
                    "The machine " + directory.name() + " " + timeoutMessage + " " + TimeLimits.within(POWER_TIMEOUT)
                            + ". Its plugin reports the state " + plugin.state().name(),
                    false);
        }
    }

    /** Removes the machine and its stored data. */
    void remove() throws RemoteException, InterruptedException {
        if (!directory.metadataValue(MachineMetadata.CONFIG).isEmpty()) {
            new PluginManagedMachine(plugins, hostKeyScanner, site, markIncomplete()).removeByPlugin();
        }
        directory.clear();
    }

    /**
     * Marks the machine as incomplete and returns the updated directory. If a killed run left its plugin running,
     * terminates the plugin and saves its final config.
     */
    private MachineDirectory markIncomplete() throws InterruptedException {
        Entries updates =
                Entries.of(Map.of(MachineMetadata.CREATED, Values.bool(false), MachineMetadata.PROCESS, Entries.NONE));
        Entries process = MachineMetadata.of(directory).process();
        if (!process.equals(Entries.NONE)) {
            Optional<String> finalConfig = plugins.terminateOrphan(process);
            if (finalConfig.isPresent()) {
                updates = updates.with(MachineMetadata.CONFIG, Values.text(finalConfig.get()));
            } else {
                site.progress("The plugin exited while it was creating the machine " + directory.name()
                        + ". skep is removing what the plugin had reported."
                        + " Check whether the cloud still has another machine with that name.");
            }
        }
        return directory.saveMetadata(updates);
    }

    private void removeByPlugin() throws RemoteException, InterruptedException {
        try (Plugin plugin = startPlugin()) {
            plugin.remove();
        } catch (RemoteException e) {
            throw new RemoteException(
                    e.getMessage() + ". If the machine " + directory.name() + " no longer exists, empty the directory "
                            + directory.path(),
                    e.retryable(),
                    e);
        }
    }
}
