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

/** What is done with a machine that a plugin made, or was making. */
record PluginManagedMachine(Plugins plugins, HostKeyScanner keys, Site site, MachineDirectory folder) {

    private static final int PATIENCE = 600;

    /** The machine as it is. */
    Found found() throws RemoteException, InterruptedException {
        if (!MachineMetadata.made(folder)) {
            return seen(Optional.empty());
        }
        try (Plugin plugin = loaded()) {
            return found(plugin);
        }
    }

    /** The same for a list, in which one whose plugin fails must not hide the others: it is there and cannot be reached. */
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

    /** Starts it where it does not run, waits until one can log in, and learns its host key the first time. */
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
        await(plugin, Power.RUNNING, "does not run ten minutes after its start");
    }

    /** Shuts it down where it is not off, and returns when it is. */
    void down() throws RemoteException, InterruptedException {
        try (Plugin plugin = loaded()) {
            Power power = plugin.power();
            if (power != Power.STOPPED && power != Power.STOPPING) {
                plugin.stop();
            }
            await(plugin, Power.STOPPED, "is not off ten minutes after it was told to stop");
        }
    }

    private void await(Plugin plugin, Power wanted, String late) throws RemoteException, InterruptedException {
        for (int tries = 0; plugin.power() != wanted; tries++) {
            if (tries == PATIENCE) {
                throw new RemoteException(
                        "The machine " + folder.name() + " " + late + "; its plugin says: " + plugin.power(), false);
            }
            Thread.sleep(1000);
        }
    }

    /** Removes it and all that is written of it. */
    void remove() throws RemoteException, InterruptedException {
        if (!folder.mark(MachineMetadata.CONFIG).isEmpty()) {
            new PluginManagedMachine(plugins, keys, site, settled()).removeByPlugin();
        }
        folder.empty();
    }

    /** The record with the last words of a plugin that a killed run left at work; from now on the machine is not whole. */
    private MachineDirectory settled() throws InterruptedException {
        Entries more = Entries.of(Map.of(MachineMetadata.MADE, Values.bool(false), MachineMetadata.PROCESS, Entries.NONE));
        Entries process = Values.entriesOf(folder.marks(), MachineMetadata.PROCESS);
        if (!process.equals(Entries.NONE)) {
            Optional<String> last = plugins.ended(process);
            if (last.isPresent()) {
                more = more.with(MachineMetadata.CONFIG, Values.text(last.get()));
            } else {
                site.say("The machine " + folder.name()
                        + " was being made when its plugin ended. What it told is removed now;"
                        + " please look whether the cloud has another one of that name.");
            }
        }
        return folder.marked(more);
    }

    private void removeByPlugin() throws RemoteException, InterruptedException {
        try (Plugin plugin = loaded()) {
            plugin.remove();
        } catch (RemoteException refused) {
            throw new RemoteException(
                    refused.getMessage() + ". If nothing is left of the machine " + folder.name()
                            + ", empty the folder " + folder.path(),
                    refused.retryable(),
                    refused);
        }
    }
}
