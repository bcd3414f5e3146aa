package io.skep.provision.tls;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The status of a certificate. Its stored form is in JSON output and in the fingerprints of saved plans, so that never
 * changes. A form that ends with a space is followed by a detail, such as a date.
 */
public enum CertificateStatus {
    VALID("valid"),
    MISSING("missing"),
    UNREADABLE("unreadable"),
    NOT_YET_VALID("not valid before "),
    EXPIRING("ends on ", "expires on "),
    EXPIRED("expired on "),
    OTHER_CA("of another authority", "issued by another CA"),
    PREVIOUS_CA("of the former authority", "issued by the previous CA"),
    OVERLAP_ENDED("the former one is trusted no longer", "the overlap with the previous CA has ended"),
    WITHOUT_NAMES("without "),
    OTHER_KEY_TYPE("with a key that is not "),
    NOT_FOR_CLIENTS("not for clients"),
    ALSO_FOR_CLIENTS("also for clients"),
    CLIENTS_NOT_VERIFIED("not asked of clients", "valid, but the engine does not verify clients"),
    TRUSTS_OTHER_CLIENTS("trusts other clients"),
    TRUSTS_OTHER_SERVERS("trusts other servers");

    private final String stored;
    private final String shown;

    CertificateStatus(String stored) {
        this(stored, stored);
    }

    CertificateStatus(String stored, String shown) {
        this.stored = stored;
        this.shown = shown;
    }

    /** Reads a stored status, with or without its detail. */
    public static Optional<CertificateStatus> of(String stored) {
        return Stream.of(values()).filter(status -> status.matches(stored)).findFirst();
    }

    /** Returns the words for a stored status, followed by its detail. */
    public static String describe(String stored) {
        return of(stored)
                .map(status -> status.shown + stored.substring(status.stored.length()))
                .orElse(stored);
    }

    public String stored() {
        return stored;
    }

    public boolean matches(String storedStatus) {
        return storedStatus.startsWith(stored);
    }

    /** Returns whether the words can follow a subject without "is". */
    public boolean startsWithVerb() {
        return Set.of(EXPIRING, EXPIRED, TRUSTS_OTHER_CLIENTS, TRUSTS_OTHER_SERVERS)
                .contains(this);
    }
}
