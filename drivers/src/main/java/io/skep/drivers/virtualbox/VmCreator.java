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
 * Creates one VirtualBox machine without starting it. Its access marker is written last, so a partly created machine
 * does not have it.
 */
record VmCreator(VBoxManage box, VirtualMachines others, Site site) {

    void make(HostTag tag, VirtualBoxSettings settings, Path base) throws RemoteException, InterruptedException {
        // A host-only network is shared with other topologies.
        Set<String> taken = others.readable().stream()
                .filter(other -> settings.adapter().isPresent() || other.belongsTo(tag.owner()))
                .flatMap(other -> other.privateAddress().stream())
                .collect(Collectors.toSet());
        String address = settings.machine()
                .address()
                .orElseGet(() -> VmAddresses.firstFree(settings.machine().subnet(), taken));
        int port = FreePort.choose(others.sshPorts(), tag);
        String id = VBoxCommands.idOf(tag);

        box.need(VBoxCommands.create(VirtualMachines.nameFor(tag), id));
        String marks = VirtualMachine.marks(tag, address, VmSettings.kept(site.settings()));
        box.need(VBoxCommands.mark(id, VirtualMachine.MARKS, marks));
        VirtualMachine machine = others.read(id);
        NoCloudSeed.Lan lan = settings.machine().lan(address);
        box.need(VBoxCommands.resize(id, settings.machine()));
        box.need(VBoxCommands.equip(
                id, settings, lan, "skep-" + VirtualMachines.nameable(tag.owner().topology()), port, machine.console()));
        for (Map.Entry<String, String> folder : settings.folders().entrySet()) {
            box.need(VBoxCommands.share(id, FirstBootConfig.share(folder.getKey()), site.path(folder.getValue())));
        }
        box.need(VBoxCommands.addDisks(id));
        box.need(VBoxCommands.cloneDisk(base, machine.disk()));
        box.need(VBoxCommands.enlargeDisk(machine.disk(), settings.machine().disk()));
        box.need(VBoxCommands.attachDisk(id, machine.disk()));
        String access = new FirstBootConfig(site).prepare(machine, tag, settings, address);
        box.need(VBoxCommands.attachSeed(id, machine.seed()));
        box.need(VBoxCommands.mark(id, VirtualMachine.ACCESS, access));
    }
}
