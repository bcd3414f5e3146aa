package io.skep.cli.machine.command;

import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;

/** The {@code upgrade} command, which installs the latest engine that the machine's package repositories offer. */
public final class MachineUpgradeCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help(
                "upgrade",
                "Upgrade a machine to the latest version of Docker",
                "Argument(s) are one or more machine names.");
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
        ParallelMachineRunner.runOnTargets(
                invocation, machine -> new MachineProvisioner(invocation, machine).upgrade());
    }
}
