package io.skep.provision.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/** Determines when a certificate expires and when it is due for renewal. */
public final class Validity {

    private static final Duration RENEWAL_WINDOW = Duration.ofDays(30);
    private static final int LIFETIME_DIVISOR = 3;

    private Validity() {}

    /** Returns when the certificate expires. */
    public static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /**
     * Returns when renewal is due: 30 days before expiry. A certificate that is valid for less than 90 days is due
     * after two thirds of its lifetime.
     */
    static Instant renewalTime(X509Certificate certificate) {
        Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), expiry(certificate));
        Duration third = lifetime.dividedBy(LIFETIME_DIVISOR);
        return expiry(certificate).minus(third.compareTo(RENEWAL_WINDOW) < 0 ? third : RENEWAL_WINDOW);
    }

    /** Returns the stored {@link CertificateStatus} that says why the certificate must be renewed, or empty if renewal is not due. */
    public static Optional<String> renewalReason(X509Certificate certificate, Instant now) {
        if (!now.isBefore(expiry(certificate))) {
            return Optional.of(CertificateStatus.EXPIRED.stored() + formatDate(expiry(certificate)));
        } else if (now.isBefore(certificate.getNotBefore().toInstant())) {
            return Optional.of(CertificateStatus.NOT_YET_VALID.stored()
                    + formatDate(certificate.getNotBefore().toInstant()));
        }
        return now.isBefore(renewalTime(certificate))
                ? Optional.empty()
                : Optional.of(CertificateStatus.EXPIRING.stored() + formatDate(expiry(certificate)));
    }

    /** Formats an instant as an ISO date in UTC. */
    static String formatDate(Instant instant) {
        return instant.atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }
}
