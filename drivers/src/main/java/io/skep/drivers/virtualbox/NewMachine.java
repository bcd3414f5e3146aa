package io.skep.drivers.virtualbox;

import io.skep.drivers.CloudMachine;
import io.skep.drivers.FreePort;
import io.skep.drivers.HostTag;
import io.skep.drivers.Seed;
import io.skep.drivers.Site;
import io.skep.drivers.VmAddresses;
import io.skep.plans.remote.RemoteException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes one machine up to its first start; one that is left half made lacks its last mark. */
record NewMachine(VBoxManage box, Machines others, Site site) {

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

        box.need(VBoxCommands.create(Machines.nameFor(tag), id));
        String marks = VirtualMachine.marks(tag, address, CloudMachine.kept(site.settings()));
        box.need(VBoxCommands.mark(id, VirtualMachine.MARKS, marks));
        VirtualMachine machine = others.read(id);
        Seed.Lan lan = settings.machine().lan(address);
        box.need(VBoxCommands.resize(id, settings.machine()));
        box.need(VBoxCommands.equip(
                id, settings, lan, "skep-" + Machines.nameable(tag.owner().topology()), port, machine.console()));
        for (Map.Entry<String, String> folder : settings.folders().entrySet()) {
            box.need(VBoxCommands.share(id, FirstStart.share(folder.getKey()), site.path(folder.getValue())));
        }
        box.need(VBoxCommands.addDisks(id));
        box.need(VBoxCommands.cloneDisk(base, machine.disk()));
        box.need(VBoxCommands.enlargeDisk(machine.disk(), settings.machine().disk()));
        box.need(VBoxCommands.attachDisk(id, machine.disk()));
        String access = new FirstStart(site).prepare(machine, tag, settings, address);
        box.need(VBoxCommands.attachSeed(id, machine.seed()));
        box.need(VBoxCommands.mark(id, VirtualMachine.ACCESS, access));
    }
}
