package io.skep.cli.machine.args;

import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.MachineHelp;
import io.skep.cli.machine.command.MachineCommand;
import io.skep.cli.machine.host.MachineContext;
import io.skep.cli.machine.host.TopologyMachines;
import io.skep.cli.machine.store.MachineConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A command while it runs.
 *
 * @param program how the tool was typed, for advice
 * @param globals the options before the command
 * @param command that was typed
 * @param typed the words behind it
 * @param whole all words, the tool's own name first
 * @param around where it runs
 * @param topology the folder of the topology whose hosts are known beside the machines of the store; empty: only those are
 */
public record MachineInvocation(
        String program,
        ParsedArguments globals,
        MachineCommand command,
        ParsedArguments typed,
        List<String> whole,
        CommandContext around,
        Optional<Path> topology)
        implements MachineContext {

    /** The name that is meant where none is typed. */
    public static final String USUAL = "default";

    @Override
    public List<MachineFlag> commandFlags() {
        return command.flags();
    }

    /** The one machine that is meant: the one typed, else the one called default. */
    public MachineConfig target() {
        return machine(targets().getFirst());
    }

    /** The machine of a name: of the store, else a host of the topology; fails where there is neither. */
    public MachineConfig machine(String name) {
        if (store().exists(name)) {
            return store().load(name);
        }
        return hosts().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseGet(() -> store().load(name));
    }

    /** The same for a command that changes it, which those of a topology refuse. */
    public MachineConfig own(String name) {
        MachineConfig machine = machine(name);
        if (TopologyMachines.is(machine)) {
            throw TopologyMachines.refusal(machine);
        }
        return machine;
    }

    /** The hosts of the topology, as machines. */
    public List<MachineConfig> hosts() {
        return topology.map(folder -> new TopologyMachines(folder, around).machines())
                .orElse(List.of());
    }

    /** The names of the machines that are meant. */
    public List<String> targets() {
        if (!typed.words().isEmpty()) {
            return typed.words();
        }
        if (store().exists(USUAL)) {
            return List.of(USUAL);
        }
        throw MachineError.failed("Error: No machine name(s) specified and no \"" + USUAL + "\" machine exists");
    }

    /** Shows the command's help. */
    public void help() {
        new MachineHelp(out(), program).of(command, command.flags());
    }
}
