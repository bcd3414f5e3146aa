package io.skep.drivers.virtualbox;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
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
record VirtualMachines(VBoxManage box, List<Listed> all) {

    private static final Pattern LINE = Pattern.compile("\"(.*)\" \\{(.+)}");

    record Listed(String name, String id) {}

    static VirtualMachines list(VBoxManage box) throws RemoteException, InterruptedException {
        List<Listed> all = box.need(VBoxCommands.machines())
                .lines()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Listed(line.group(1), line.group(2)))
                .toList();
        return new VirtualMachines(box, all);
    }

    /** Returns the name of a host's machine: {@code <topology>-<host>}. */
    static String nameFor(HostTag tag) {
        return nameable(tag.owner().topology()) + "-" + nameable(tag.name());
    }

    /** Converts a name to one that is also valid for a directory and a network. */
    static String nameable(String name) {
        return name.replaceAll("[^A-Za-z0-9_.-]", "-").replaceFirst("^[^A-Za-z0-9]+", "");
    }

    boolean has(HostTag tag) {
        return all.stream().anyMatch(each -> each.id().equals(VBoxCommands.idOf(tag)));
    }

    /**
     * Finds a host's machine by its UUID, regardless of its name. Throws {@link ForeignHost} if another machine has the
     * host's name.
     */
    Optional<VirtualMachine> of(HostTag tag) throws RemoteException, InterruptedException {
        if (has(tag)) {
            return Optional.of(read(VBoxCommands.idOf(tag)));
        }
        for (Listed each : all) {
            if (each.name().equals(nameFor(tag))) {
                throw new ForeignHost("A virtual machine named " + each.name() + " already exists, and " + read(each.id()).whose() + ". Remove it with `VBoxManage unregistervm " + each.id() + " --delete`, or rename this topology with skep { name = \"...\" }.");
            }
        }
        return Optional.empty();
    }

    /** Returns the machines that are tagged with a topology's name, of any lineage. */
    List<VirtualMachine> ofTopology(String topology) throws RemoteException, InterruptedException {
        List<VirtualMachine> ours = new ArrayList<>();
        for (Listed each : all) {
            if (each.name().startsWith(nameable(topology) + "-")) {
                VirtualMachine machine = read(each.id());
                if (machine.tag()
                        .filter(tag -> tag.owner().topology().equals(topology))
                        .isPresent()) {
                    ours.add(machine);
                }
            }
        }
        return ours;
    }

    /** Returns whether a host is the only remaining host of its owner. */
    boolean isLast(HostTag tag) throws RemoteException, InterruptedException {
        Ownership owner = tag.owner();
        return ofTopology(owner.topology()).stream()
                .noneMatch(other -> other.belongsTo(owner) && !other.id().equals(VBoxCommands.idOf(tag)));
    }

    /** Returns the forwarded SSH ports of all machines, including those that are not running. */
    Set<Integer> sshPorts() throws RemoteException, InterruptedException {
        return readable().stream()
                .flatMap(machine -> machine.sshPort().stream())
                .collect(Collectors.toSet());
    }

    /** Returns all machines except those whose files are missing, which stay in the list but cannot be inspected. */
    List<VirtualMachine> readable() throws RemoteException, InterruptedException {
        List<VirtualMachine> machines = new ArrayList<>();
        for (Listed each : all) {
            CommandResult facts = box.run(VBoxCommands.facts(each.id()));
            if (facts.ok()) {
                machines.add(VirtualMachine.read(
                        facts.out(), box.run(VBoxCommands.marks(each.id())).out()));
            }
        }
        return machines;
    }

    VirtualMachine read(String id) throws RemoteException, InterruptedException {
        return VirtualMachine.read(box.need(VBoxCommands.facts(id)), box.need(VBoxCommands.marks(id)));
    }
}
