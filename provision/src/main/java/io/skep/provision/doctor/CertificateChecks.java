package io.skep.provision.doctor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.tls.ServerCertificate;
import java.util.Optional;

/** Checks the TLS server certificate of an engine. */
public final class CertificateChecks {

    private CertificateChecks() {}

    /**
     * Reads the engine's certificate status without changing anything.
     *
     * @param engine the engine's desired configuration
     * @param host the host's display name
     * @return a finding, or empty if the certificate is valid, the engine does not exist yet or TLS is not configured
     */
    public static Optional<Finding> check(ReadContext context, Resource engine, String host)
            throws InterruptedException {
        if (!(engine.spec().get("tls") instanceof Entries)) {
            return Optional.empty();
        }
        RefreshTarget target =
                new RefreshTarget(engine.address(), Optional.of(engine.spec()), Optional.empty(), Entries.NONE);
        return new EngineType().read(context, target) instanceof Observed.Present(Entries values, Entries _)
                ? Values.textOf(Values.entriesOf(values, "tls"), "certificate")
                        .filter(status -> !status.equals(ServerCertificate.VALID))
                        .map(status -> finding(host, status))
                : Optional.empty();
    }

    private static Finding finding(String host, String status) {
        boolean expiresSoon = status.startsWith("ends on ");
        return new Finding(
                !expiresSoon,
                "certificate",
                host,
                "the engine's certificate "
                        + (expiresSoon || status.startsWith("expired") || status.startsWith("trusts")
                                ? status
                                : "is " + status),
                "Run `skep plan` and `skep apply` to fix it");
    }
}
