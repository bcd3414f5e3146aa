package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import java.util.List;

/** One command of Docker Machine. */
public interface MachineCommand {
    /** As it is typed. */
    String name();

    /** One line for the list of commands. */
    String usage();

    /** What its words are, for its help; empty where it has none. */
    default String description() {
        return "";
    }

    /** Its options. */
    default List<MachineFlag> flags() {
        return List.of();
    }

    /** Whether options are read at all: a command for a host has options of its own. */
    default boolean readsFlags() {
        return true;
    }

    /** Does it; fails with {@link io.skep.cli.machine.args.MachineError}. */
    void run(MachineInvocation call) throws InterruptedException;
}
