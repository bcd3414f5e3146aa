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
 * How a machine is made.
 *
 * @param plugin the plugin's name
 * @param options all that it is told
 */
record PluginMachineCreator(Plugins plugins, MachineDirectories folders, String plugin, Entries options) {

    /** Makes it and gives its folder. What its plugin knows of it is written down before, and again each time that grows. */
    MachineDirectory make(Site site, HostTag tag) throws RemoteException, InterruptedException {
        MachineDirectory folder =
                MachineDirectory.make(folders.of(tag), tag, Entries.NONE.with(MachineMetadata.PLUGIN, Values.text(plugin)));
        try (Plugin running = plugins.start(plugin, site::say)) {
            running.load(JsonEncoder.of(Entries.of(Map.of(
                    "MachineName", Values.text(folder.name()),
                    "StorePath", Values.text(folders.store().toString())))));
            running.configure(options);
            running.check();
            MachineDirectory begun = folder.marked(Entries.of(Map.of(
                    MachineMetadata.CONFIG, Values.text(running.config()), MachineMetadata.PROCESS, running.process())));
            running.createOrRemove(
                    config -> begun.marked(Entries.NONE.with(MachineMetadata.CONFIG, Values.text(config))), begun::empty);
            return begun.marked(Entries.of(Map.of(
                    MachineMetadata.CONFIG,
                    Values.text(running.config()),
                    MachineMetadata.PROCESS,
                    Entries.NONE,
                    MachineMetadata.MADE,
                    Values.bool(true))));
        }
    }
}
