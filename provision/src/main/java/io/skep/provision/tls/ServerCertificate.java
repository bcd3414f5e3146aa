package io.skep.provision.tls;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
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
    public static final String CA_BUNDLE_DIFFERS = CertificateStatus.TRUSTS_OTHER_CLIENTS.stored();

    /**
     * Returns the certificate's status: {@link #VALID} or a description of its problem.
     *
     * @param certificate the certificate in PEM format; empty if there is none
     */
    public String status(CertificateAuthority authority, String certificate, Instant now) {
        CertificateSpec spec = CertificateSpec.of(tls);
        String status = new CertificateCheck(
                        authority.trusted(),
                        spec.keyType().known().orElse(KeyType.EC).configName(),
                        names,
                        spec.peer().is(true))
                .status(certificate, now);
        // The status lists the missing names, and plans store it. Leave them out if they may be sensitive.
        return CertificateStatus.WITHOUT_NAMES.matches(status) && OpaqueValues.containsSecret(tls)
                ? CertificateStatus.WITHOUT_NAMES.stored() + "a configured name"
                : status;
    }

    /**
     * Returns the status of the certificate and CA bundle on a host. If the topology has no CA yet, any certificate
     * counts as issued by another CA.
     *
     * @param bundle the CA certificates that the engine trusts, in PEM format
     */
    public String status(ReadContext context, String certificate, String bundle) {
        Optional<CertificateAuthority> authority = CertificateAuthority.load(context);
        if (authority.isEmpty()) {
            return certificate.isBlank() ? CertificateStatus.MISSING.stored() : CertificateStatus.OTHER_CA.stored();
        }
        String status = status(authority.get(), certificate, context.now());
        return status.equals(VALID) && !authority.get().matchesBundle(bundle) ? CA_BUNDLE_DIFFERS : status;
    }

    /** Issues a certificate with a new key, or throws a {@code UserError} if the CA's key is not on this machine. */
    public IssuedCertificate issue(ApplyContext context, String name) {
        CaCertificate signer = CertificateAuthority.require(context)
                .serverSigner(context.now())
                .orElseThrow(() -> CertificateAuthority.missingKeyError(context));
        CertificateSpec spec = CertificateSpec.of(tls);
        return new CertificateIssuer(new SecureRandom(), context.now())
                .issueServer(
                        signer,
                        name,
                        names,
                        spec.keyType().get(),
                        spec.valid().get(),
                        spec.peer().is(true));
    }

    /** Returns when a certificate expires, or empty if the text is not a certificate. */
    public static Optional<Instant> expiry(String certificate) {
        try {
            List<X509Certificate> certificates = Pem.parseCertificates(certificate);
            return certificates.isEmpty() ? Optional.empty() : Optional.of(Validity.expiry(certificates.getFirst()));
        } catch (CertificateException e) {
            return Optional.empty();
        }
    }
}
