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

/** What is to be said of the certificate with which an engine lets clients in. */
public final class CertificateChecks {

    private CertificateChecks() {}

    /**
     * Looks at the engine, changing nothing.
     *
     * @param engine as it is wanted
     * @param host for people
     * @return empty where it is in order, where none is there yet, and where none is wanted
     */
    public static Optional<Finding> of(ReadContext window, Resource engine, String host) throws InterruptedException {
        if (!(engine.spec().get("tls") instanceof Entries)) {
            return Optional.empty();
        }
        RefreshTarget target = new RefreshTarget(engine.address(), Optional.of(engine.spec()), Optional.empty(), Entries.NONE);
        return new EngineType().look(window, target) instanceof Observed.Present(Entries values, Entries _)
                ? Values.textOf(Values.entriesOf(values, "tls"), "certificate")
                        .filter(standing -> !standing.equals(ServerCertificate.VALID))
                        .map(standing -> finding(host, standing))
                : Optional.empty();
    }

    private static Finding finding(String host, String standing) {
        boolean soon = standing.startsWith("ends on ");
        return new Finding(
                !soon,
                "certificate",
                host,
                "the certificate of its engine "
                        + (soon || standing.startsWith("expired") || standing.startsWith("trusts")
                                ? standing
                                : "is " + standing),
                "Run skep plan and skep apply, which mend it");
    }
}
