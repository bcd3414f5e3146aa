package io.skep.cli.machine.invocation;

import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.host.MachineContext;
import io.skep.cli.machine.host.SkepRunner;
import io.skep.cli.machine.host.TopologyMachines;
import io.skep.cli.machine.store.MachineConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * One run of a docker-machine command: its parsed arguments, its environment and the machines that it targets.
 *
 * @param program the name the program was invoked by, for hints in messages
 * @param globals the flags before the command name
 * @param command the command to run
 * @param arguments the arguments after the command name
 * @param commandLine the full command line, starting with the program name
 * @param commandContext the streams and environment of the process
 * @param topology the directory of the topology whose hosts are available along with the machines in Docker Machine's
 *     store; empty if only the store is used
 */
public record MachineInvocation(
        String program,
        ParsedArguments globals,
        MachineCommand command,
        ParsedArguments arguments,
        List<String> commandLine,
        CommandContext commandContext,
        Optional<Path> topology,
        SkepRunner skep)
        implements MachineContext {

    /** The machine name that is used if the command line gives none. */
    public static final String DEFAULT_MACHINE = "default";

    @Override
    public List<MachineFlag> commandFlags() {
        return command.flags();
    }

    /** Returns the first machine on the command line, or else the machine named {@code default}. */
    public MachineConfig target() {
        return machine(targetNames().getFirst());
    }

    /**
     * Returns the machine with this name from the store, or else the topology's host with this name. Fails if neither
     * exists.
     */
    public MachineConfig machine(String name) {
        if (store().exists(name)) {
            return store().load(name);
        }
        return topologyHosts().stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseGet(() -> store().load(name));
    }

    /**
     * Like {@link #machine}, but for commands that modify the machine. Fails if the name refers to a host of the
     * topology.
     */
    public MachineConfig modifiableMachine(String name) {
        MachineConfig machine = machine(name);
        if (TopologyMachines.isTopologyHost(machine)) {
            throw TopologyMachines.readOnlyError(machine);
        }
        return machine;
    }

    /** Returns the hosts of the topology as machines. */
    public List<MachineConfig> topologyHosts() {
        return topology.map(directory -> new TopologyMachines(directory, commandContext).machines())
                .orElse(List.of());
    }

    /**
     * Returns the machine names on the command line, or else {@code default} if that machine exists. Fails if there is
     * neither.
     */
    public List<String> targetNames() {
        if (!arguments.positional().isEmpty()) {
            return arguments.positional();
        }
        if (store().exists(DEFAULT_MACHINE)) {
            return List.of(DEFAULT_MACHINE);
        }
        throw MachineError.failed(
                "Error: No machine name(s) specified and no \"" + DEFAULT_MACHINE + "\" machine exists");
    }

    public void requireAtMostOneName() {
        if (arguments.positional().size() > 1) {
            throw MachineError.failed("Error: Expected one machine name as an argument");
        }
    }

    /** Returns the verified URL of the engine or, with {@code --swarm}, of the Swarm manager. */
    public String verifiedUrl(MachineConfig machine, String errorPrefix) {
        try {
            return drivers().verifiedUrl(machine, arguments.bool("swarm"));
        } catch (MachineError error) {
            throw MachineError.failed(errorPrefix + error.getMessage());
        }
    }

    /** Prints the command's help. */
    public void printHelp() {
        new MachineHelp(out(), program).printCommandHelp(command, command.flags());
    }

    /** Asks the question and returns whether the answer starts with y. No answer counts as no. */
    public boolean confirm(String question) {
        out().print(question + " (y/n): ");
        out().flush();
        try {
            String answer =
                    new BufferedReader(new InputStreamReader(commandContext.in(), StandardCharsets.UTF_8)).readLine();
            return Objects.requireNonNullElse(answer, "")
                    .strip()
                    .toLowerCase(Locale.ROOT)
                    .startsWith("y");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the answer", e);
        }
    }
}
