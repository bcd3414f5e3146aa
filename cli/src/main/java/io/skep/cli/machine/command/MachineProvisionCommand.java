package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.host.StoreCertificates;

/** {@code provision}: goes on with a machine whose making was broken off, and puts right what was changed on it. */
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
