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
 * Checks a certificate against its requirements. The result is the stored form of a {@link CertificateStatus}.
 *
 * @param issuers the accepted CAs
 * @param keyType the required key type, as named in a topology
 * @param names the subject alternative names that the certificate must include
 * @param clientAuth whether the certificate must allow client authentication; if false, it must not
 */
public record CertificateCheck(
        List<X509Certificate> issuers, String keyType, SortedSet<String> names, boolean clientAuth) {

    /**
     * The status of a certificate that meets all requirements, and the desired value of every {@code certificate}
     * status attribute.
     */
    public static final String VALID = CertificateStatus.VALID.stored();

    private static final String CLIENT_AUTH_OID = "1.3.6.1.5.5.7.3.2";

    /** Returns the status of the first certificate in the PEM text: {@link #VALID} or a description of its problem. */
    String status(String pem, Instant now) {
        if (pem.isBlank()) {
            return CertificateStatus.MISSING.stored();
        }
        try {
            List<X509Certificate> certificates = Pem.parseCertificates(pem);
            return certificates.isEmpty()
                    ? CertificateStatus.MISSING.stored()
                    : findProblem(certificates.getFirst(), now).orElse(VALID);
        } catch (CertificateException e) {
            return CertificateStatus.UNREADABLE.stored();
        }
    }

    private Optional<String> findProblem(X509Certificate certificate, Instant now) {
        if (issuers.stream().noneMatch(issuer -> isSignedBy(certificate, issuer))) {
            return Optional.of(CertificateStatus.OTHER_CA.stored());
        }
        return Validity.renewalReason(certificate, now)
                .or(() -> checkNames(certificate))
                .or(() -> checkKeyUsage(certificate))
                .or(() -> KeyType.configNameOf(certificate.getPublicKey()).equals(keyType)
                        ? Optional.empty()
                        : Optional.of(CertificateStatus.OTHER_KEY_TYPE.stored() + keyType));
    }

    private Optional<String> checkNames(X509Certificate certificate) {
        TreeSet<String> missing = new TreeSet<>(names);
        missing.removeAll(SubjectAltNames.fromCertificate(certificate));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(CertificateStatus.WITHOUT_NAMES.stored() + String.join(", ", missing));
    }

    private Optional<String> checkKeyUsage(X509Certificate certificate) {
        try {
            List<String> purposes = certificate.getExtendedKeyUsage();
            boolean client = purposes != null && purposes.contains(CLIENT_AUTH_OID);
            return client == clientAuth
                    ? Optional.empty()
                    : Optional.of((clientAuth ? CertificateStatus.NOT_FOR_CLIENTS : CertificateStatus.ALSO_FOR_CLIENTS)
                            .stored());
        } catch (CertificateParsingException e) {
            return Optional.of(CertificateStatus.UNREADABLE.stored());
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
