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

/** Every machine of VirtualBox at one moment. */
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

    /** The name of a host's machine: {@code <topology>-<host>}. */
    static String nameFor(HostTag tag) {
        return nameable(tag.owner().topology()) + "-" + nameable(tag.name());
    }

    /** A name that can also be that of a folder and of a network. */
    static String nameable(String name) {
        return name.replaceAll("[^A-Za-z0-9_.-]", "-").replaceFirst("^[^A-Za-z0-9]+", "");
    }

    boolean has(HostTag tag) {
        return all.stream().anyMatch(each -> each.id().equals(VBoxCommands.idOf(tag)));
    }

    /** The machine of a host, known by its id whatever its name; refuses where one that is not the host's bears the name. */
    Optional<VirtualMachine> of(HostTag tag) throws RemoteException, InterruptedException {
        if (has(tag)) {
            return Optional.of(read(VBoxCommands.idOf(tag)));
        }
        for (Listed each : all) {
            if (each.name().equals(nameFor(tag))) {
                throw new ForeignHost("There is a virtual machine " + each.name() + " already, and "
                        + read(each.id()).whose() + "; remove it with VBoxManage unregistervm " + each.id()
                        + " --delete, or name this topology otherwise with skep { name = \"...\" }.");
            }
        }
        return Optional.empty();
    }

    /** The machines that bear the marks of a topology, of any lineage. */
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

    /** Whether a host is the only one that is left of those with the same owner. */
    boolean isLast(HostTag tag) throws RemoteException, InterruptedException {
        Ownership owner = tag.owner();
        return ofTopology(owner.topology()).stream()
                .noneMatch(other -> other.belongsTo(owner) && !other.id().equals(VBoxCommands.idOf(tag)));
    }

    /** The ports that lead to machines, of those that do not run too. */
    Set<Integer> sshPorts() throws RemoteException, InterruptedException {
        return readable().stream()
                .flatMap(machine -> machine.sshPort().stream())
                .collect(Collectors.toSet());
    }

    /** All but those whose files are gone, which stay in the list and tell nothing. */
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
