package io.skep.swarm.health;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/** Reads the expiry time of certificates. Has no side effects. */
public final class CertificateExpiry {

    private CertificateExpiry() {}

    /** Returns the expiry time of the first certificate in PEM data, or empty if there is no valid certificate. */
    static Optional<Instant> parse(byte[] pem) {
        try {
            return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem))
                            instanceof X509Certificate certificate
                    ? Optional.of(certificate.getNotAfter().toInstant())
                    : Optional.empty();
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }

    public static Optional<Instant> parse(String pem) {
        return parse(pem.getBytes(StandardCharsets.UTF_8));
    }
}
