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
 * What a certificate is held against.
 *
 * @param issuers the authorities that count
 * @param type the word for the kind of its key
 * @param names it must have at least
 * @param asks whether a client shows it
 */
record CertificateCheck(List<X509Certificate> issuers, String type, SortedSet<String> names, boolean asks) {

    /** What counts as in order; the value of the attribute {@code certificate} of all that have one. */
    static final String VALID = "valid";

    private static final String CLIENT = "1.3.6.1.5.5.7.3.2";

    /** What is wrong with the first certificate of a text in PEM; {@link #VALID} where nothing is. */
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

    /** Whether an authority signed a certificate, with this very key. */
    static boolean signed(X509Certificate certificate, X509Certificate issuer) {
        try {
            certificate.verify(issuer.getPublicKey());
            return certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal());
        } catch (GeneralSecurityException another) {
            return false;
        }
    }
}
