package io.skep.provision.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;

/** Determines when a certificate expires and when it is due for renewal. */
public final class Validity {

    private static final Duration AHEAD = Duration.ofDays(30);
    private static final int PARTS = 3;

    private Validity() {}

    /** Returns when the certificate expires. */
    public static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /**
     * Returns when renewal is due: 30 days before expiry, or at the last third of the lifetime if that is shorter than
     * 90 days.
     */
    static Instant renewal(X509Certificate certificate) {
        Duration whole = Duration.between(certificate.getNotBefore().toInstant(), end(certificate));
        Duration third = whole.dividedBy(PARTS);
        return end(certificate).minus(third.compareTo(AHEAD) < 0 ? third : AHEAD);
    }

    /**
     * Returns why the certificate must be renewed, or empty if renewal is not due. Plans store this text and other code
     * matches on it.
     */
    public static Optional<String> trouble(X509Certificate certificate, Instant now) {
        if (!now.isBefore(end(certificate))) {
            return Optional.of("expired on " + day(end(certificate)));
        } else if (now.isBefore(certificate.getNotBefore().toInstant())) {
            return Optional.of(
                    "not valid before " + day(certificate.getNotBefore().toInstant()));
        }
        return now.isBefore(renewal(certificate)) ? Optional.empty() : Optional.of("ends on " + day(end(certificate)));
    }

    /** Formats an instant as an ISO date in UTC. */
    static String day(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC).toLocalDate().toString();
    }
}
