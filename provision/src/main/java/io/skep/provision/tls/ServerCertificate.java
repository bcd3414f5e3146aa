package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/**
 * Checks and issues the server certificate of one engine according to its spec.
 *
 * @param tls the {@code tls} block of the engine's spec
 * @param names the host names and IP addresses that clients may connect to
 */
public record ServerCertificate(Entries tls, SortedSet<String> names) {

    /** The status of a certificate that meets all requirements. */
    public static final String VALID = CertificateCheck.VALID;

    /** The status of a valid certificate whose engine trusts a different set of CAs. */
    static final String TRUSTS_OTHERS = "trusts other clients";

    private static final Duration USUAL_VALID = Duration.ofDays(365);

    /**
     * Returns the certificate's status: {@link #VALID} or a description of its problem.
     *
     * @param certificate the certificate in PEM format; empty if there is none
     */
    public String judged(CertificateAuthority authority, String certificate, Instant now) {
        return new CertificateCheck(authority.trusted(), type().word(), names, peer()).judged(certificate, now);
    }

    /**
     * Returns the status of the certificate and CA bundle on a host. If the topology has no CA yet, any certificate
     * counts as issued by another CA.
     *
     * @param bundle the CA certificates that the engine trusts, in PEM format
     */
    public String judged(ReadContext window, String certificate, String bundle) {
        Optional<CertificateAuthority> authority = CertificateAuthority.of(window);
        if (authority.isEmpty()) {
            return certificate.isBlank() ? "missing" : "of another authority";
        }
        String standing = judged(authority.get(), certificate, window.now());
        return standing.equals(VALID) && !trusts(bundle, authority.get()) ? TRUSTS_OTHERS : standing;
    }

    private static boolean trusts(String bundle, CertificateAuthority authority) {
        try {
            return new HashSet<X509Certificate>(Pem.certificates(bundle)).equals(new HashSet<>(authority.trusted()));
        } catch (CertificateException broken) {
            return false;
        }
    }

    /** Returns the CA during apply, or throws a {@code UserError} if there is none. */
    public static CertificateAuthority authority(ApplyContext world) {
        return SigningAuthority.authority(world);
    }

    /** Issues a certificate with a new key, or throws a {@code UserError} if the CA's key is not on this machine. */
    public IssuedCertificate issued(ApplyContext world, String name) {
        CaCertificate signer = SigningAuthority.authority(world).serverSigner(world.now()).orElseThrow(() -> SigningAuthority.elsewhere(world));
        Duration valid = AuthoritySpec.duration(tls, AuthoritySpec.VALID, USUAL_VALID);
        return new CertificateIssuer(new SecureRandom(), world.now()).server(signer, name, names, type(), valid, peer());
    }

    /** Returns when a certificate expires, or empty if the text is not a certificate. */
    public static Optional<Instant> end(String certificate) {
        try {
            List<X509Certificate> all = Pem.certificates(certificate);
            return all.isEmpty() ? Optional.empty() : Optional.of(Validity.end(all.getFirst()));
        } catch (CertificateException broken) {
            return Optional.empty();
        }
    }

    private KeyType type() {
        return KeyType.of(Values.textOf(tls, AuthoritySpec.KEY_TYPE));
    }

    private boolean peer() {
        return Values.boolOf(tls, "peer").orElse(false);
    }
}
