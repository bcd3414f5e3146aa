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
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The {@code machine} driver, whose hosts are created by Docker Machine plugins. The plugin's own config is the only
 * way to find a machine again, so it is saved before the machine is created and whenever it changes.
 */
public final class MachineDriver implements Driver, PowerControl {

    private final Plugins plugins;
    private final HostKeyScanner hostKeyScanner;
    private final Map<String, String> environment;
    private final MachineDirectories directories;
    private final Map<String, List<PluginFlag>> flagsByPlugin = new ConcurrentHashMap<>();

    /**
     * Creates a driver that uses the plugins on the PATH and stores their machine data in {@code
     * ~/.local/share/skep/machine}.
     */
    public MachineDriver() {
        this(
                new PluginExecutables(System.getenv().getOrDefault("PATH", "")),
                HostKeyScanner.DEFAULT,
                System.getenv(),
                LocalPaths.home().resolve(".local/share/skep/machine"));
    }

    MachineDriver(Plugins plugins, HostKeyScanner hostKeyScanner, Map<String, String> environment, Path storagePath) {
        this.plugins = plugins;
        this.hostKeyScanner = hostKeyScanner;
        this.environment = environment;
        this.directories = new MachineDirectories(storagePath);
    }

    @Override
    public String name() {
        return "machine";
    }

    @Override
    public Schema settings() {
        return MachineSettings.SCHEMA;
    }

    /**
     * Validates the options against the plugin's flags, which means starting the plugin. Checks
     * nothing in two cases. If the plugin is not installed, apply reports that, because reading the
     * topology must not require it. During an {@link Inspection}, such as an editor's, no process
     * may be started.
     */
    @Override
    public List<String> problems(Entries configured) {
        MachineSettings settings = MachineSettings.of(configured);
        Optional<String> plugin = settings.plugin().filter(plugins::isInstalled);
        try {
            return plugin.isEmpty() || Inspection.isActive() ? List.of() : settings.validate(flagsOf(plugin.get()));
        } catch (RemoteException e) {
            return List.of(e.getMessage() + ".");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of("skep was interrupted while it queried the plugin for its options.");
        }
    }

    private List<PluginFlag> flagsOf(String name) throws RemoteException, InterruptedException {
        List<PluginFlag> cached = flagsByPlugin.get(name);
        if (cached != null) {
            return cached;
        }
        try (Plugin plugin = plugins.start(name, line -> {})) {
            List<PluginFlag> reportedFlags = plugin.flags();
            flagsByPlugin.put(name, reportedFlags);
            return reportedFlags;
        }
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<MachineDirectory> directory = directories.find(tag);
        return directory.isEmpty()
                ? Optional.empty()
                : Optional.of(machine(site, directory.get()).observe());
    }

    private PluginManagedMachine machine(Site site, MachineDirectory directory) {
        return new PluginManagedMachine(plugins, hostKeyScanner, site, directory);
    }

    @Override
    public List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (MachineDirectory directory : directories.all()) {
            HostTag tag = directory.tag().orElseThrow();
            if (tag.owner().topology().equals(site.owner().topology())) {
                hosts.add(new Tagged(tag, machine(site, directory).observeForListing()));
            }
        }
        return hosts;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<MachineDirectory> existing = findLocal(tag);
        if (existing.isPresent() && MachineMetadata.isCreated(existing.get())) {
            return machine(site, existing.get()).start();
        }
        if (existing.isPresent()) {
            // An earlier run was interrupted while it created the machine. Remove what it left, and start over.
            machine(site, existing.get()).remove();
        }
        directories.createEmpty(tag);
        MachineSettings settings = MachineSettings.of(site.settings());
        String plugin = settings.plugin().orElseThrow();
        List<String> problems = settings.validate(flagsOf(plugin));
        if (!problems.isEmpty()) {
            throw new UserError(String.join(" ", problems));
        }
        Entries options = settings.resolveOptions(flagsOf(plugin), environment);
        return machine(site, createWithPlugin(site, tag, plugin, options)).start();
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        MachineDirectory directory = directories
                .find(tag)
                .filter(MachineMetadata::isCreated)
                .orElseThrow(() -> new RemoteException(
                                "The machine of host " + tag.name() + " was not fully created.", /* retryable= */ false)
                        .advising(NextStep.skep("apply")));
        switch (desired) {
            case OFF, KILLED, SAVED -> machine(site, directory).stop();
            case ON -> machine(site, directory).start();
        }
    }

    /**
     * Returns the machine's directory, or empty if this computer has none. A lookup treats that as
     * unavailable, because another computer may have created the machine, but a creation proceeds.
     */
    private Optional<MachineDirectory> findLocal(HostTag tag) {
        try {
            return directories.find(tag);
        } catch (DriverUnavailableException e) {
            return Optional.empty();
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        try {
            Optional<MachineDirectory> directory = directories.find(tag);
            if (directory.isPresent()) {
                machine(site, directory.get()).remove();
            }
        } catch (ForeignHost e) {
            // The directory belongs to something else, so this host does not exist.
        }
    }

    /**
     * Creates the machine and returns its directory. The plugin's config is saved before creation starts and whenever
     * it changes.
     */
    private MachineDirectory createWithPlugin(Site site, HostTag tag, String pluginName, Entries options)
            throws RemoteException, InterruptedException {
        MachineDirectory directory = MachineDirectory.create(
                directories.pathOf(tag), tag, Entries.NONE.with(MachineMetadata.PLUGIN, Values.text(pluginName)));
        try (Plugin runningPlugin = plugins.start(pluginName, site::progress)) {
            runningPlugin.loadConfig(JsonEncoder.encode(Entries.of(Map.of(
                    "MachineName",
                    Values.text(directory.name()),
                    "StorePath",
                    Values.text(directories.storagePath().toString())))));
            runningPlugin.configure(options);
            runningPlugin.preCreateCheck();
            MachineDirectory inProgress = directory.saveMetadata(Entries.of(Map.of(
                    MachineMetadata.CONFIG, Values.text(runningPlugin.config()),
                    MachineMetadata.PROCESS, runningPlugin.processIdentity())));
            runningPlugin.createOrRemove(
                    config -> inProgress.saveMetadata(Entries.NONE.with(MachineMetadata.CONFIG, Values.text(config))),
                    inProgress::clear);
            return inProgress.saveMetadata(Entries.of(Map.of(
                    MachineMetadata.CONFIG, Values.text(runningPlugin.config()),
                    MachineMetadata.PROCESS, Entries.NONE,
                    MachineMetadata.CREATED, Values.bool(true))));
        }
    }
}
