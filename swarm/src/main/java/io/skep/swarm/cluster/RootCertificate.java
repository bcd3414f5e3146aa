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
 * Checks that the engine would accept a user-supplied root certificate. Requirements that depend on the current time,
 * such as expiry, are not checked.
 */
final class RootCertificate {

    private RootCertificate() {}

    /**
     * Returns what is wrong with a PEM-encoded certificate, as a phrase to append to the attribute's name. Returns
     * empty if the certificate is valid.
     */
    static Optional<String> findProblem(String pem) {
        try {
            Collection<? extends Certificate> certificates = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
            if (certificates.size() != 1) {
                return Optional.of(
                        "must contain exactly one certificate, but it contains " + certificates.size() + ".");
            }
            boolean isCa = certificates.iterator().next() instanceof X509Certificate certificate
                    && certificate.getBasicConstraints() >= 0;
            return isCa ? Optional.empty() : Optional.of("is not a CA certificate (CA:TRUE).");
        } catch (CertificateException e) {
            return Optional.of("is not a PEM-encoded certificate.");
        }
    }
}
