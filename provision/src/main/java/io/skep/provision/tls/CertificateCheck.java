package io.skep.provision.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks a certificate against its requirements. The resulting status is stored in plans and compared by other code, so
 * its wording must not change.
 *
 * @param issuers the accepted CAs
 * @param keyType the required key type, as named in a topology
 * @param names the subject alternative names that the certificate must include
 * @param clientAuth whether the certificate must allow client authentication; if false, it must not
 */
record CertificateCheck(List<X509Certificate> issuers, String keyType, SortedSet<String> names, boolean clientAuth) {

    /**
     * The status of a certificate that meets all requirements, and the desired value of every {@code certificate}
     * status attribute.
     */
    static final String VALID = "valid";

    /** The prefix of the status of a certificate that is missing names, as in {@code without example.org}. */
    static final String WITHOUT_NAMES = "without ";

    private static final String CLIENT_AUTH_OID = "1.3.6.1.5.5.7.3.2";

    /** Returns the status of the first certificate in the PEM text: {@link #VALID} or a description of its problem. */
    String status(String pem, Instant now) {
        if (pem.isBlank()) {
            return "missing";
        }
        try {
            List<X509Certificate> certificates = Pem.parseCertificates(pem);
            return certificates.isEmpty()
                    ? "missing"
                    : findProblem(certificates.getFirst(), now).orElse(VALID);
        } catch (CertificateException e) {
            return "unreadable";
        }
    }

    private Optional<String> findProblem(X509Certificate certificate, Instant now) {
        if (issuers.stream().noneMatch(issuer -> isSignedBy(certificate, issuer))) {
            return Optional.of("of another authority");
        }
        TreeSet<String> missing = new TreeSet<>(names);
        missing.removeAll(SubjectAltNames.fromCertificate(certificate));
        return Validity.renewalReason(certificate, now)
                .or(() ->
                        missing.isEmpty() ? Optional.empty() : Optional.of(WITHOUT_NAMES + String.join(", ", missing)))
                .or(() -> checkKeyUsage(certificate))
                .or(() -> KeyType.configNameOf(certificate.getPublicKey()).equals(keyType)
                        ? Optional.empty()
                        : Optional.of("with a key that is not " + keyType));
    }

    private Optional<String> checkKeyUsage(X509Certificate certificate) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            boolean client = purposes != null && purposes.contains(CLIENT_AUTH_OID);
            return client == clientAuth
                    ? Optional.empty()
                    : Optional.of(clientAuth ? "not for clients" : "also for clients");
        } catch (CertificateParsingException e) {
            return Optional.of("unreadable");
        }
    }

    /** Returns whether the certificate names this issuer and was signed with its key. */
    static boolean isSignedBy(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
