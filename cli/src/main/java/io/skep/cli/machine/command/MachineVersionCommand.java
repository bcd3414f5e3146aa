package io.skep.cli.machine.command;

import io.skep.cli.machine.DockerMachine;
import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;

/** The {@code version} command, which prints the version of this tool or of a machine's engine. */
public final class MachineVersionCommand implements MachineCommand {
    @Override
    public String name() {
        return "version";
    }

    @Override
    public String usage() {
        return "Show the Docker Machine version or a machine docker version";
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        switch (call.typed().words().size()) {
            case 0 -> call.out().println(DockerMachine.version());
            case 1 -> {
                MachineConfig machine = call.target();
                call.out()
                        .println(call.drivers()
                                .version(machine, call.drivers().of(machine).url(machine)));
            }
            default -> throw MachineError.failed("Error: Expected one machine name as an argument");
        }
    }
}
