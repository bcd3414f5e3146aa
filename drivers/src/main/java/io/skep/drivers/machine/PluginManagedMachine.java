package io.skep.drivers.machine;

import io.skep.drivers.Found;
import io.skep.drivers.Site;
import io.skep.drivers.machine.Plugin.Login;
import io.skep.drivers.machine.Plugin.Power;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Operations on a machine that a plugin created or started to create. */
record PluginManagedMachine(Plugins plugins, HostKeyScanner keys, Site site, MachineDirectory folder) {

    private static final int PATIENCE = 600;

    /** Returns the machine's current state. */
    Found found() throws RemoteException, InterruptedException {
        if (!MachineMetadata.made(folder)) {
            return seen(Optional.empty());
        }
        try (Plugin plugin = loaded()) {
            return found(plugin);
        }
    }

    /**
     * Returns the machine's state for a listing. If its plugin fails, the machine is reported as existing but
     * unreachable, so that it does not hide the others.
     */
    Found listed() throws InterruptedException {
        try {
            return found();
        } catch (RemoteException silent) {
            return seen(Optional.empty());
        }
    }

    private Found found(Plugin plugin) throws RemoteException {
        if (plugin.power() != Power.RUNNING
                || folder.mark(MachineMetadata.HOST_KEY).isEmpty()) {
            return seen(Optional.empty());
        }
        Login login = plugin.login();
        return seen(Optional.of(new Endpoint(
                login.address(),
                login.port(),
                login.user(),
                Optional.of(login.key()).filter(key -> !key.isEmpty()).map(Path::of),
                new HostTrust.PublicKey(folder.mark(MachineMetadata.HOST_KEY)))));
    }

    private Found seen(Optional<Endpoint> endpoint) {
        Entries settings =
                Entries.NONE.with(MachineSettings.PLUGIN, folder.marks().get(MachineMetadata.PLUGIN));
        return new Found(folder.name(), endpoint.isPresent(), endpoint, Optional.empty(), settings);
    }

    private Plugin loaded() throws RemoteException, InterruptedException {
        Plugin plugin = plugins.start(folder.mark(MachineMetadata.PLUGIN), site::say);
        try {
            plugin.load(folder.mark(MachineMetadata.CONFIG));
            return plugin;
        } catch (RemoteException | RuntimeException failed) {
            plugin.close();
            throw failed;
        }
    }

    /** Starts the machine if it is not running and waits for SSH. Stores the host key on the first start. */
    Found up() throws RemoteException, InterruptedException {
        try (Plugin plugin = loaded()) {
            Found now = found(plugin);
            if (now.ready()) {
                return now;
            }
            run(plugin);
            Login login = plugin.login();
            String key = keys.learn(login.address(), login.port());
            String known = folder.mark(MachineMetadata.HOST_KEY);
            MachineDirectory whole = folder.marked(Entries.of(Map.of(
                    MachineMetadata.CONFIG, Values.text(plugin.config()),
                    MachineMetadata.HOST_KEY, Values.text(known.isEmpty() ? key : known))));
            return new PluginManagedMachine(plugins, keys, site, whole).found(plugin);
        }
    }

    private void run(Plugin plugin) throws RemoteException, InterruptedException {
        Power power = plugin.power();
        if (power != Power.RUNNING && power != Power.STARTING) {
            plugin.start();
        }
        await(plugin, Power.RUNNING, "is still not running ten minutes after it was started");
    }

    /** Shuts the machine down if necessary and waits until it has stopped. */
    void down() throws RemoteException, InterruptedException {
        try (Plugin plugin = loaded()) {
            Power power = plugin.power();
            if (power != Power.STOPPED && power != Power.STOPPING) {
                plugin.stop();
            }
            await(plugin, Power.STOPPED, "has still not stopped ten minutes after the stop request");
        }
    }

    private void await(Plugin plugin, Power wanted, String late) throws RemoteException, InterruptedException {
        for (int tries = 0; plugin.power() != wanted; tries++) {
            if (tries == PATIENCE) {
                throw new RemoteException(
                        "The machine " + folder.name() + " " + late + ". Its plugin reports the state " + plugin.power(), false);
            }
            Thread.sleep(1000);
        }
    }

    /** Removes the machine and its stored data. */
    void remove() throws RemoteException, InterruptedException {
        if (!folder.mark(MachineMetadata.CONFIG).isEmpty()) {
            new PluginManagedMachine(plugins, keys, site, settled()).removeByPlugin();
        }
        folder.empty();
    }

    /**
     * Marks the machine as incomplete and returns the updated directory. If a killed run left its plugin running,
     * terminates the plugin and saves its final config.
     */
    private MachineDirectory settled() throws InterruptedException {
        Entries more = Entries.of(Map.of(MachineMetadata.MADE, Values.bool(false), MachineMetadata.PROCESS, Entries.NONE));
        Entries process = Values.entriesOf(folder.marks(), MachineMetadata.PROCESS);
        if (!process.equals(Entries.NONE)) {
            Optional<String> last = plugins.ended(process);
            if (last.isPresent()) {
                more = more.with(MachineMetadata.CONFIG, Values.text(last.get()));
            } else {
                site.say("The plugin exited while it was creating the machine " + folder.name() + ". skep is removing what the plugin had reported." + " Check whether the cloud still has another machine with that name.");
            }
        }
        return folder.marked(more);
    }

    private void removeByPlugin() throws RemoteException, InterruptedException {
        try (Plugin plugin = loaded()) {
            plugin.remove();
        } catch (RemoteException refused) {
            throw new RemoteException(
                    refused.getMessage() + ". If the machine " + folder.name() + " no longer exists, empty the directory " + folder.path(),
                    refused.retryable(),
                    refused);
        }
    }
}
