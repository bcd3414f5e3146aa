package io.skep.swarm.cluster;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Optional;

/**
 * Checks a user-supplied root certificate against those of the engine's requirements that do not depend on the current
 * time.
 */
final class RootCertificate {

    private RootCertificate() {}

    /** Returns the problem with a PEM text as the end of a sentence, or empty if the certificate is valid. */
    static Optional<String> trouble(String pem) {
        try {
            Collection<? extends Certificate> all = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
            if (all.size() != 1) {
                return Optional.of("must contain exactly one certificate, but it contains " + all.size() + ".");
            }
            boolean authority = all.iterator().next() instanceof X509Certificate one && one.getBasicConstraints() >= 0;
            return authority ? Optional.empty() : Optional.of("is not a CA certificate (CA:TRUE).");
        } catch (CertificateException broken) {
            return Optional.of("is not a PEM-encoded certificate.");
        }
    }
}
