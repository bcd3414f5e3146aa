package io.skep.drivers.virtualbox;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.vm.FreePort;
import io.skep.drivers.vm.NoCloudSeed;
import io.skep.drivers.vm.VmAddresses;
import io.skep.drivers.vm.VmSettings;
import io.skep.plans.remote.RemoteException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates one VirtualBox machine without starting it. {@link VirtualMachine#ACCESS} is written last, so its absence
 * identifies a partly created machine.
 */
record VmCreator(VBoxManage vbox, VirtualMachines machines, Site site) {

    void create(HostTag tag, VirtualBoxSettings settings, Path baseDisk) throws RemoteException, InterruptedException {
        // A host-only network is shared with other topologies.
        Set<String> usedAddresses = machines.readAccessible().stream()
                .filter(other -> settings.adapter().isPresent() || other.belongsTo(tag.owner()))
                .flatMap(other -> other.privateAddress().stream())
                .collect(Collectors.toSet());
        String address = settings.vmSettings()
                .address()
                .orElseGet(() -> VmAddresses.firstFree(settings.vmSettings().subnet(), usedAddresses));
        int port = FreePort.choose(machines.sshPorts(), tag);
        String id = VBoxCommands.idOf(tag);

        vbox.runChecked(VBoxCommands.create(VirtualMachines.nameFor(tag), id));
        String metadata = VirtualMachine.metadataJson(tag, address, VmSettings.storableSettings(site.settings()));
        vbox.runChecked(VBoxCommands.setExtraData(id, VirtualMachine.METADATA, metadata));
        VirtualMachine machine = machines.read(id);
        NoCloudSeed.NetworkConfig lan = settings.vmSettings().networkConfig(address);
        vbox.runChecked(VBoxCommands.resize(id, settings.vmSettings()));
        vbox.runChecked(VBoxCommands.configureHardware(
                id,
                settings,
                lan,
                "skep-" + VirtualMachines.sanitizeName(tag.owner().topology()),
                port,
                machine.consoleLog()));
        for (Map.Entry<String, String> sharedFolder : settings.sharedFolders().entrySet()) {
            vbox.runChecked(VBoxCommands.addSharedFolder(
                    id, FirstBootConfig.shareName(sharedFolder.getKey()), site.path(sharedFolder.getValue())));
        }
        vbox.runChecked(VBoxCommands.addStorageController(id));
        vbox.runChecked(VBoxCommands.cloneDisk(baseDisk, machine.disk()));
        vbox.runChecked(
                VBoxCommands.enlargeDisk(machine.disk(), settings.vmSettings().diskMb()));
        vbox.runChecked(VBoxCommands.attachDisk(id, machine.disk()));
        String access = new FirstBootConfig(site).writeSeed(machine, tag, settings, address);
        vbox.runChecked(VBoxCommands.attachSeed(id, machine.seed()));
        vbox.runChecked(VBoxCommands.setExtraData(id, VirtualMachine.ACCESS, access));
    }
}
