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
 * A CA that belongs to no topology, like the one that Docker Machine's store keeps for all of a user's machines.
 *
 * @param certificate the CA certificate in PEM format
 * @param key the private key in PEM format, which must never be printed or logged
 */
public record StoreAuthority(String certificate, String key) {

    /**
     * A certificate and its private key.
     *
     * @param certificate the certificate in PEM format
     * @param key the private key in PEM format, which must never be printed or logged
     */
    public record Pair(String certificate, String key) {
        @Override
        public String toString() {
            return "a certificate and its key";
        }
    }

    /** Creates a new CA. */
    public static StoreAuthority made(String name, Duration valid, Instant now) {
        CaCertificate root = new CertificateIssuer(new SecureRandom(), now).authority(name, KeyType.EC, valid);
        return new StoreAuthority(
                Pem.of(root.certificate()), root.key().map(Pem::of).orElseThrow());
    }

    /**
     * Issues a client certificate with a new key.
     *
     * @throws IOException if the CA's certificate or key cannot be parsed
     */
    public Pair client(String name, Duration valid, Instant now) throws IOException {
        return pair(new CertificateIssuer(new SecureRandom(), now).client(root(), name, KeyType.EC, valid));
    }

    /** Issues a server certificate with a new key, for one host name or IP address. */
    public Pair server(String name, Duration valid, Instant now) throws IOException {
        return pair(new CertificateIssuer(new SecureRandom(), now)
                .server(root(), name, SubjectAltNames.of(List.of(name)), KeyType.EC, valid, false));
    }

    private static Pair pair(IssuedCertificate issued) {
        return new Pair(Pem.of(issued.certificate()), issued.keyText());
    }

    private CaCertificate root() throws IOException {
        try {
            return new CaCertificate(Pem.certificates(certificate).getFirst(), Optional.of(Pem.key(key)));
        } catch (CertificateException | NoSuchElementException broken) {
            throw new IOException("it is not a certificate in PEM format", broken);
        }
    }

    /** Returns why the CA certificate is invalid or due for renewal, or empty if it is neither. */
    public Optional<String> trouble(Instant now) throws IOException {
        try {
            return Validity.trouble(Pem.certificates(certificate).getFirst(), now);
        } catch (CertificateException | NoSuchElementException broken) {
            throw new IOException("it is not a certificate in PEM format", broken);
        }
    }

    @Override
    public String toString() {
        return "a certificate authority and its key";
    }
}
