package io.skep.cli.machine.invocation;

import io.skep.cli.machine.args.MachineFlag;
import java.util.List;

/** A Docker Machine command, such as {@code create} or {@code ls}. */
public interface MachineCommand {
    /** Returns the name of the command on the command line. */
    String name();

    /** Returns a one-line summary for the list of commands. */
    String usage();

    /** Returns the help text that describes the positional arguments, or an empty string if there are none. */
    default String description() {
        return "";
    }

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
