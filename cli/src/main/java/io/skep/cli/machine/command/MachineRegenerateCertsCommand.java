package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.args.YesNoPrompt;
import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.host.StoreCertificates;
import java.util.List;

/**
 * The {@code regenerate-certs} command, which issues a new key and certificate for the engine. With {@code
 * --client-certs}, it also replaces the store's CA and client certificate if they have expired.
 */
public final class MachineRegenerateCertsCommand implements MachineCommand {
    @Override
    public String name() {
        return "regenerate-certs";
    }

    @Override
    public String usage() {
        return "Regenerate TLS Certificates for a machine";
    }

    @Override
    public String description() {
        return "Argument(s) are one or more machine names.";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.truth("force", "Force rebuild and do not prompt").orLetter("f"),
                MachineFlag.truth("client-certs", "Also regenerate client certificates and CA."));
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        if (!call.typed().truth("force")
                && !YesNoPrompt.given(call, "Regenerate TLS machine certs?  Warning: this is irreversible.")) {
            return;
        }
        call.out().println("Regenerating TLS certificates");
        call.out().flush();
        StoreCertificates certificates = new StoreCertificates(call);
        call.targets().forEach(call::own);
        if (call.typed().truth("client-certs")) {
            call.out().println("Regenerating local certificates");
            certificates.renew();
        }
        ParallelMachineAction.of(call, machine -> {
            new MachineProvisioner(call, machine).renewCertificates();
            certificates.copyTo(machine);
        });
    }
}
