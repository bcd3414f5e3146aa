package io.skep.cli.machine.command;

import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.host.StoreCertificates;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;

/** The {@code provision} command, which resumes an interrupted creation and corrects drift on the machine. */
public final class MachineProvisionCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help("provision", "Re-provision existing machines", "");
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
        ParallelMachineRunner.runOnTargets(invocation, machine -> {
            invocation.drivers().lifecycle(machine).create();
            new MachineProvisioner(invocation, machine).apply();
            new StoreCertificates(invocation).copyTo(machine);
        });
    }
}
