package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.host.StoreCertificates;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import java.util.List;

/**
 * The {@code regenerate-certs} command, which issues a new key and certificate for the engine. With {@code
 * --client-certs}, it also replaces the store's CA and client certificate if they have expired.
 */
public final class MachineRegenerateCertsCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help(
                "regenerate-certs",
                "Regenerate TLS Certificates for a machine",
                "Argument(s) are one or more machine names.");
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.bool("force", "Force rebuild and do not prompt").withShortName("f"),
                MachineFlag.bool("client-certs", "Also regenerate client certificates and CA."));
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
        if (!invocation.arguments().bool("force")
                && !invocation.confirm("Regenerate TLS machine certs?  Warning: this is irreversible.")) {
            return;
        }
        invocation.out().println("Regenerating TLS certificates");
        invocation.out().flush();
        StoreCertificates certificates = new StoreCertificates(invocation);
        invocation.targetNames().forEach(invocation::modifiableMachine);
        if (invocation.arguments().bool("client-certs")) {
            invocation.out().println("Regenerating local certificates");
            certificates.renewExpired();
        }
        ParallelMachineRunner.runOnTargets(invocation, machine -> {
            new MachineProvisioner(invocation, machine).renewCertificates();
            certificates.copyTo(machine);
        });
    }
}
