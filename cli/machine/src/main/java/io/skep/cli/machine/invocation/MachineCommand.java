package io.skep.cli.machine.invocation;

import io.skep.cli.machine.args.MachineFlag;
import java.util.List;

/** A Docker Machine command, such as {@code create} or {@code ls}. */
public interface MachineCommand {
    /**
     * What the help says about a command.
     *
     * @param name the name on the command line
     * @param usage a one-line summary for the list of commands
     * @param description describes the positional arguments; empty if there are none
     */
    record Help(String name, String usage, String description) {}

    Help help();

    /** Returns the flags that the command accepts. */
    default List<MachineFlag> flags() {
        return List.of();
    }

    /**
     * Returns whether the arguments are parsed for flags. A command that passes a command line on to a host returns
     * false, because those flags belong to the remote command.
     */
    default boolean parsesFlags() {
        return true;
    }

    /** Runs the command. Fails with {@link io.skep.cli.machine.args.MachineError}. */
    void run(MachineInvocation invocation) throws InterruptedException;
}
