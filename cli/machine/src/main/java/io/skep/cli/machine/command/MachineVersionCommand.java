package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineHelp;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;

/** The {@code version} command, which prints the version of this tool or of a machine's engine. */
public final class MachineVersionCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help("version", "Show the Docker Machine version or a machine docker version", "");
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
        switch (invocation.arguments().positional().size()) {
            case 0 -> invocation.out().println(MachineHelp.version());
            case 1 -> {
                MachineConfig machine = invocation.target();
                invocation
                        .out()
                        .println(invocation
                                .drivers()
                                .engineVersion(
                                        machine,
                                        invocation.drivers().reader(machine).url(machine)));
            }
            default -> throw MachineError.failed("Error: Expected one machine name as an argument");
        }
    }
}
