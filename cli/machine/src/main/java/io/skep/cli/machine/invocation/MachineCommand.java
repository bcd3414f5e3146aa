package io.skep.cli.machine.invocation;

import io.skep.cli.machine.args.MachineFlag;
import java.util.List;

/**
 * A Docker Machine command, such as {@code create} or {@code ls}.
 *
 * @param usage a one-line summary for the list of commands
 * @param description describes the positional arguments; empty if there are none
 */
public record MachineCommand(String name, String usage, String description, List<MachineFlag> flags, Action action) {
    /** What a command does. Fails with {@link io.skep.cli.machine.args.MachineError}. */
    public interface Action {
        void run(MachineInvocation invocation) throws InterruptedException;
    }
}
