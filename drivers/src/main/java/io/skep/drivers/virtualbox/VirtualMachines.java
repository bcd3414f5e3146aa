package io.skep.drivers.virtualbox;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A snapshot of the list of all VirtualBox machines. */
record VirtualMachines(VBoxManage vboxManage, List<MachineSummary> all) {

    private static final Pattern LINE = Pattern.compile("\"(.*)\" \\{(.+)}");

    record MachineSummary(String name, String id) {}

    static VirtualMachines list(VBoxManage vboxManage) throws RemoteException, InterruptedException {
        List<MachineSummary> all = vboxManage
                .runChecked(VBoxCommands.listMachines())
                .lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new MachineSummary(line.group(1), line.group(2)))
                .toList();
        return new VirtualMachines(vboxManage, all);
    }

    boolean contains(HostTag tag) {
        return all.stream().anyMatch(summary -> summary.id().equals(VBoxCommands.idOf(tag)));
    }

    /**
     * Finds a host's machine by its UUID, regardless of its name. Throws {@link ForeignHost} if another machine has the
     * host's name.
     */
    Optional<VirtualMachine> find(HostTag tag) throws RemoteException, InterruptedException {
        if (contains(tag)) {
            return Optional.of(read(VBoxCommands.idOf(tag)));
        }
        for (MachineSummary summary : all) {
            if (summary.name().equals(HostLabels.localName(tag))) {
                throw new ForeignHost("A virtual machine named " + summary.name() + " already exists, and "
                        + HostLabels.describeOwner(read(summary.id()).tag())
                        + ". Remove it with `VBoxManage unregistervm "
                        + summary.id() + " --delete`, or rename this topology with skep { name = \"...\" }.");
            }
        }
        return Optional.empty();
    }

    /** Returns the machines that are tagged with a topology's name, of any lineage. */
    List<VirtualMachine> ofTopology(String topology) throws RemoteException, InterruptedException {
        List<VirtualMachine> machines = new ArrayList<>();
        for (MachineSummary summary : all) {
            if (summary.name().startsWith(HostLabels.sanitizeName(topology) + "-")) {
                VirtualMachine machine = read(summary.id());
                if (machine.tag()
                        .filter(tag -> tag.owner().topology().equals(topology))
                        .isPresent()) {
                    machines.add(machine);
                }
            }
        }
        return machines;
    }

    /** Returns whether a host is the only remaining host of its owner. */
    boolean isLast(HostTag tag) throws RemoteException, InterruptedException {
        Ownership owner = tag.owner();
        return ofTopology(owner.topology()).stream()
                .noneMatch(other -> other.belongsTo(owner) && !other.id().equals(VBoxCommands.idOf(tag)));
    }

    /** Returns the forwarded SSH ports of all machines, including those that are not running. */
    Set<Integer> sshPorts() throws RemoteException, InterruptedException {
        return readAccessible().stream()
                .flatMap(machine -> machine.sshPort().stream())
                .collect(Collectors.toSet());
    }

    /** Returns all machines except those whose files are missing, which stay in the list but cannot be inspected. */
    List<VirtualMachine> readAccessible() throws RemoteException, InterruptedException {
        List<VirtualMachine> machines = new ArrayList<>();
        for (MachineSummary summary : all) {
            CommandResult info = vboxManage.run(VBoxCommands.showInfo(summary.id()));
            if (info.isSuccess()) {
                machines.add(VirtualMachine.parse(
                        info.stdout(),
                        vboxManage.run(VBoxCommands.listExtraData(summary.id())).stdout()));
            }
        }
        return machines;
    }

    VirtualMachine read(String id) throws RemoteException, InterruptedException {
        return VirtualMachine.parse(
                vboxManage.runChecked(VBoxCommands.showInfo(id)),
                vboxManage.runChecked(VBoxCommands.listExtraData(id)));
    }
}
