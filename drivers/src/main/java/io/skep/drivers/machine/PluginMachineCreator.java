package io.skep.drivers.machine;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.vm.MachineDirectory;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Map;

/**
 * Creates a machine through a plugin.
 *
 * @param pluginName the plugin's name
 * @param options the value of every flag to send to the plugin
 */
record PluginMachineCreator(Plugins plugins, MachineDirectories directories, String pluginName, Entries options) {

    /**
     * Creates the machine and returns its directory. The plugin's config is saved before creation starts and whenever
     * it changes.
     */
    MachineDirectory create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        MachineDirectory directory = MachineDirectory.create(
                directories.pathOf(tag), tag, Entries.NONE.with(MachineMetadata.PLUGIN, Values.text(pluginName)));
        try (Plugin runningPlugin = plugins.start(pluginName, site::say)) {
            runningPlugin.loadConfig(JsonEncoder.encode(Entries.of(Map.of(
                    "MachineName", Values.text(directory.name()),
                    "StorePath", Values.text(directories.storagePath().toString())))));
            runningPlugin.configure(options);
            runningPlugin.preCreateCheck();
            MachineDirectory inProgress = directory.saveMetadata(Entries.of(Map.of(
                    MachineMetadata.CONFIG,
                    Values.text(runningPlugin.config()),
                    MachineMetadata.PROCESS,
                    runningPlugin.processIdentity())));
            runningPlugin.createOrRemove(
                    config -> inProgress.saveMetadata(Entries.NONE.with(MachineMetadata.CONFIG, Values.text(config))),
                    inProgress::clear);
            return inProgress.saveMetadata(Entries.of(Map.of(
                    MachineMetadata.CONFIG,
                    Values.text(runningPlugin.config()),
                    MachineMetadata.PROCESS,
                    Entries.NONE,
                    MachineMetadata.CREATED,
                    Values.bool(true))));
        }
    }
}
