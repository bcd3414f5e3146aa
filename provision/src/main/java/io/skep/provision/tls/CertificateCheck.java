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
 * Checks a certificate against its requirements. The resulting status is an observed value that plans store and other
 * code compares.
 *
 * @param issuers the accepted CAs
 * @param type the required key type, as named in a topology
 * @param names the subject alternative names that the certificate must include
 * @param asks whether the certificate must allow client authentication; if false, it must not
 */
record CertificateCheck(List<X509Certificate> issuers, String type, SortedSet<String> names, boolean asks) {

    /**
     * The status of a certificate that meets all requirements, and the desired value of every {@code certificate}
     * status attribute.
     */
    static final String VALID = "valid";

    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

    /** Returns the status of the first certificate in the PEM text: {@link #VALID} or a description of its problem. */
    String judged(String pem, Instant now) {
        if (pem.isBlank()) {
            return "missing";
        }
        try {
            List<X509Certificate> all = Pem.certificates(pem);
            return all.isEmpty() ? "missing" : trouble(all.getFirst(), now).orElse(VALID);
        } catch (CertificateException broken) {
            return "unreadable";
        }
    }

    private Optional<String> trouble(X509Certificate certificate, Instant now) {
        if (issuers.stream().noneMatch(issuer -> signed(certificate, issuer))) {
            return Optional.of("of another authority");
        }
        TreeSet<String> missing = new TreeSet<>(names);
        missing.removeAll(SubjectAltNames.in(certificate));
        return Validity.trouble(certificate, now)
                .or(() -> missing.isEmpty() ? Optional.empty() : Optional.of("without " + String.join(", ", missing)))
                .or(() -> purposes(certificate))
                .or(() -> KeyType.wordOf(certificate.getPublicKey()).equals(type)
                        ? Optional.empty()
                        : Optional.of("with a key that is not " + type));
    }

    private Optional<String> purposes(X509Certificate certificate) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            boolean client = purposes != null && purposes.contains(CLIENT);
            return client == asks ? Optional.empty() : Optional.of(asks ? "not for clients" : "also for clients");
        } catch (CertificateParsingException broken) {
            return Optional.of("unreadable");
        }
    }

    /** Returns whether the certificate names this issuer and was signed with its key. */
    static boolean signed(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
        } catch (GeneralSecurityException another) {
            return false;
        }
    }
}
