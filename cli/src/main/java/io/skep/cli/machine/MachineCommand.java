package io.skep.cli.machine;

import io.skep.cli.machine.commandline.Flag;
import io.skep.cli.machine.commandline.MachineError;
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
    default List<Flag> flags() {
        return List.of();
    }

    /** Whether options are read at all: a command for a host has options of its own. */
    default boolean readsFlags() {
        return true;
    }

    /** Does it; fails with {@link MachineError}. */
    void run(Call call) throws InterruptedException;
}
