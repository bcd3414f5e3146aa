package io.skep.cli.machine;

import io.skep.cli.machine.host.Provisioning;

/** {@code provision}: goes on with a machine whose making was broken off, and puts right what was changed on it. */
final class ProvisionMachine implements MachineCommand {
    @Override
    public String name() {
        return "provision";
    }

    @Override
    public String usage() {
        return "Re-provision existing machines";
    }

    @Override
    public void run(Call call) throws InterruptedException {
        EachMachine.of(call, machine -> {
            call.drivers().lifecycle(machine).create();
            new Provisioning(call, machine).apply();
            new StoreCertificates(call).copyTo(machine);
        });
    }
}
