package io.skep.cli.machine;

import io.skep.cli.machine.commandline.Flag;
import io.skep.cli.machine.host.Provisioning;
import java.util.List;

/** {@code regenerate-certs}: another key and certificate for the engine; with {@code --client-certs} also what has ended of the store's own. */
final class RegenerateCertificates implements MachineCommand {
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
    public List<Flag> flags() {
        return List.of(
                Flag.truth("force", "Force rebuild and do not prompt").orLetter("f"),
                Flag.truth("client-certs", "Also regenerate client certificates and CA."));
    }

    @Override
    public void run(Call call) throws InterruptedException {
        if (!call.typed().truth("force")
                && !Confirmation.given(call, "Regenerate TLS machine certs?  Warning: this is irreversible.")) {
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
        EachMachine.of(call, machine -> {
            new Provisioning(call, machine).renewCertificates();
            certificates.copyTo(machine);
        });
    }
}
