package io.skep.drivers.machine;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Hosts are machines that a plugin of Docker Machine makes. Only the plugin's own record leads back to a machine, so it is written down before
 * the machine is made, and again each time it grows.
 */
public final class MachineDriver implements Driver, PowerControl {

    private final Plugins plugins;
    private final HostKeyScanner keys;
    private final Map<String, String> environment;
    private final MachineDirectories folders;
    private final Map<String, List<PluginFlag>> flags = new ConcurrentHashMap<>();

    /** The driver with the plugins on the PATH; what they know of machines is kept in {@code ~/.local/share/skep/machine}. */
    public MachineDriver() {
        this(
                new PluginPrograms(System.getenv().getOrDefault("PATH", "")),
                HostKeyScanner.REAL,
                System.getenv(),
                LocalPaths.home().resolve(".local/share/skep/machine"));
    }

    MachineDriver(Plugins plugins, HostKeyScanner keys, Map<String, String> environment, Path store) {
        this.plugins = plugins;
        this.keys = keys;
        this.environment = environment;
        this.folders = new MachineDirectories(store);
    }

    @Override
    public String name() {
        return "machine";
    }

    @Override
    public Schema settings() {
        return MachineSettings.SCHEMA;
    }

    /** Where the plugin is not installed, apply misses it: whoever only reads the topology needs none. */
    @Override
    public List<String> problems(Entries written) {
        MachineSettings settings = new MachineSettings(written);
        Optional<String> plugin = settings.plugin().filter(plugins::has);
        try {
            return plugin.isEmpty() ? List.of() : settings.problems(flags(plugin.get()));
        } catch (RemoteException broken) {
            return List.of(broken.getMessage() + ".");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return List.of("skep was stopped while it asked the plugin for its options.");
        }
    }

    private List<PluginFlag> flags(String name) throws RemoteException, InterruptedException {
        List<PluginFlag> known = flags.get(name);
        if (known != null) {
            return known;
        }
        try (Plugin plugin = plugins.start(name, line -> {})) {
            List<PluginFlag> told = plugin.flags();
            flags.put(name, told);
            return told;
        }
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<MachineDirectory> folder = folders.find(tag);
        return folder.isEmpty()
                ? Optional.empty()
                : Optional.of(machine(site, folder.get()).found());
    }

    private PluginManagedMachine machine(Site site, MachineDirectory folder) {
        return new PluginManagedMachine(plugins, keys, site, folder);
    }

    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> ours = new ArrayList<>();
        for (MachineDirectory folder : folders.all()) {
            HostTag tag = folder.tag().orElseThrow();
            if (tag.owner().topology().equals(site.owner().topology())) {
                ours.add(new Tagged(tag, machine(site, folder).listed()));
            }
        }
        return ours;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<MachineDirectory> there = known(tag);
        if (there.isPresent() && MachineMetadata.made(there.get())) {
            return machine(site, there.get()).up();
        }
        if (there.isPresent()) {
            machine(site, there.get()).remove();
        }
        folders.begin(tag);
        MachineSettings settings = new MachineSettings(site.settings());
        String plugin = settings.plugin().orElseThrow();
        List<String> problems = settings.problems(flags(plugin));
        if (!problems.isEmpty()) {
            throw new UserError(String.join(" ", problems));
        }
        Entries options = settings.sent(flags(plugin), environment);
        return machine(site, new PluginMachineCreator(plugins, folders, plugin, options).make(site, tag))
                .up();
    }

    @Override
    public void power(Site site, HostTag tag, Power wanted) throws RemoteException, InterruptedException {
        MachineDirectory folder = folders.find(tag)
                .filter(MachineMetadata::made)
                .orElseThrow(() -> new RemoteException(
                        "The machine of host " + tag.name() + " was never finished; skep apply makes it anew", false));
        switch (wanted) {
            case OFF, KILLED, SAVED -> machine(site, folder).down();
            case ON -> machine(site, folder).up();
        }
    }

    private Optional<MachineDirectory> known(HostTag tag) {
        try {
            return folders.find(tag);
        } catch (DriverUnavailableException neverMadeHere) {
            return Optional.empty();
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        try {
            Optional<MachineDirectory> folder = folders.find(tag);
            if (folder.isPresent()) {
                machine(site, folder.get()).remove();
            }
        } catch (ForeignHost others) {
            // Ours is not there, then.
        }
    }
}
