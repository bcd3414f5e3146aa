package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineProvisioner;

/** The {@code upgrade} command, which installs the latest engine that the machine's package repositories offer. */
public final class MachineUpgradeCommand implements MachineCommand {
    @Override
    public String name() {
        return "upgrade";
    }

    @Override
    public String usage() {
        return "Upgrade a machine to the latest version of Docker";
    }

    @Override
    public String description() {
        return "Argument(s) are one or more machine names.";
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        ParallelMachineAction.of(call, machine -> new MachineProvisioner(call, machine).upgrade());
    }
}
