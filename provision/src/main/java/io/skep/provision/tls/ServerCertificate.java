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
 * The certificate of one engine, as its spec asks for it.
 *
 * @param tls the block {@code tls} of the engine's spec
 * @param names by which the engine may be asked
 */
public record ServerCertificate(Entries tls, SortedSet<String> names) {

    /** What counts as in order. */
    public static final String VALID = CertificateCheck.VALID;

    /** What is said of one that is in order itself, on an engine that trusts other authorities. */
    static final String TRUSTS_OTHERS = "trusts other clients";

    private static final Duration USUAL_VALID = Duration.ofDays(365);

    /**
     * How a certificate stands, for people; {@link #VALID} where all is in order.
     *
     * @param certificate in PEM; empty where there is none
     */
    public String judged(CertificateAuthority authority, String certificate, Instant now) {
        return new CertificateCheck(authority.trusted(), type().word(), names, peer()).judged(certificate, now);
    }

    /**
     * The same for a host: of no authority at all where this topology has none yet.
     *
     * @param bundle the authorities the engine trusts, in PEM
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

    /** The authority that is there when a step asks for it; fails with UserError where there is none. */
    public static CertificateAuthority authority(ApplyContext world) {
        return SigningAuthority.authority(world);
    }

    /** A new one with a new key; fails with UserError where the authority's key is not on this machine. */
    public IssuedCertificate issued(ApplyContext world, String name) {
        CaCertificate signer = SigningAuthority.authority(world).serverSigner(world.now()).orElseThrow(() -> SigningAuthority.elsewhere(world));
        Duration valid = AuthoritySpec.duration(tls, AuthoritySpec.VALID, USUAL_VALID);
        return new CertificateIssuer(new SecureRandom(), world.now()).server(signer, name, names, type(), valid, peer());
    }

    /** When a certificate ends; empty where the text is none. */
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
