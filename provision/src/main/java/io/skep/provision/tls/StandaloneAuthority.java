package io.skep.provision.tls;

import java.io.IOException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * A CA that is independent of any topology. Docker Machine keeps one such CA for all of a user's machines.
 *
 * @param certificate the CA certificate in PEM format
 * @param key the private key in PEM format, which must never be printed or logged
 */
public record StandaloneAuthority(String certificate, String key) {

    /**
     * A certificate and its private key.
     *
     * @param certificate the certificate in PEM format
     * @param key the private key in PEM format, which must never be printed or logged
     */
    public record CertificateAndKey(String certificate, String key) {
        @Override
        public String toString() {
            return "a certificate and its key";
        }
    }

    /** Creates a new CA. */
    public static StandaloneAuthority create(String name, Duration validity, Instant now) {
        CaCertificate root = new CertificateIssuer(new SecureRandom(), now).createCa(name, KeyType.EC, validity);
        return new StandaloneAuthority(
                Pem.encode(root.certificate()), root.key().map(Pem::encode).orElseThrow());
    }

    /**
     * Issues a client certificate with a new key.
     *
     * @throws IOException if the CA's certificate or key cannot be parsed
     */
    public CertificateAndKey issueClient(String name, Duration validity, Instant now) throws IOException {
        return encode(
                new CertificateIssuer(new SecureRandom(), now).issueClient(parseRoot(), name, KeyType.EC, validity));
    }

    /** Issues a server certificate with a new key, for one host name or IP address. */
    public CertificateAndKey issueServer(String name, Duration validity, Instant now) throws IOException {
        return encode(new CertificateIssuer(new SecureRandom(), now)
                .issueServer(parseRoot(), name, SubjectAltNames.normalize(List.of(name)), KeyType.EC, validity, false));
    }

    private static CertificateAndKey encode(IssuedCertificate issued) {
        return new CertificateAndKey(Pem.encode(issued.certificate()), issued.keyPem());
    }

    private CaCertificate parseRoot() throws IOException {
        try {
            return new CaCertificate(
                    Pem.parseCertificates(certificate).getFirst(), Optional.of(Pem.parsePrivateKey(key)));
        } catch (CertificateException | NoSuchElementException e) {
            throw new IOException("it is not a certificate in PEM format", e);
        }
    }

    /** Returns why the CA certificate is invalid or due for renewal, or empty if it is neither. */
    public Optional<String> renewalReason(Instant now) throws IOException {
        try {
            return Validity.renewalReason(Pem.parseCertificates(certificate).getFirst(), now);
        } catch (CertificateException | NoSuchElementException e) {
            throw new IOException("it is not a certificate in PEM format", e);
        }
    }

    @Override
    public String toString() {
        return "a certificate authority and its key";
    }
}
