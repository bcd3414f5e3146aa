package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.host.StoreCertificates;

/** The {@code provision} command, which resumes an interrupted creation and corrects drift on the machine. */
public final class MachineProvisionCommand implements MachineCommand {
    @Override
    public String name() {
        return "provision";
    }

    @Override
    public String usage() {
        return "Re-provision existing machines";
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        ParallelMachineAction.of(call, machine -> {
            call.drivers().lifecycle(machine).create();
            new MachineProvisioner(call, machine).apply();
            new StoreCertificates(call).copyTo(machine);
        });
    }
}
