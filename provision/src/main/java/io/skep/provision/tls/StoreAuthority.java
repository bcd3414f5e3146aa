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
 * An authority outside of any topology, as Docker Machine's store keeps one for all machines of a user: two texts in PEM.
 *
 * @param certificate in PEM
 * @param key in PEM; never shown or logged
 */
public record StoreAuthority(String certificate, String key) {

    /**
     * What somebody shows who they are with.
     *
     * @param certificate in PEM
     * @param key in PEM; never shown or logged
     */
    public record Pair(String certificate, String key) {
        @Override
        public String toString() {
            return "a certificate and its key";
        }
    }

    /** A new one. */
    public static StoreAuthority made(String name, Duration valid, Instant now) {
        CaCertificate root = new CertificateIssuer(new SecureRandom(), now).authority(name, KeyType.EC, valid);
        return new StoreAuthority(
                Pem.of(root.certificate()), root.key().map(Pem::of).orElseThrow());
    }

    /** Makes a client's key and certificate. Fails with IOException where the texts are no authority. */
    public Pair client(String name, Duration valid, Instant now) throws IOException {
        return pair(new CertificateIssuer(new SecureRandom(), now).client(root(), name, KeyType.EC, valid));
    }

    /** Makes a key and certificate for a server that is asked by one name or address. */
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
            throw new IOException("it is no certificate in PEM", broken);
        }
    }

    /** Why its certificate does not count now, or soon will not, for people; empty where it does. */
    public Optional<String> trouble(Instant now) throws IOException {
        try {
            return Validity.trouble(Pem.certificates(certificate).getFirst(), now);
        } catch (CertificateException | NoSuchElementException broken) {
            throw new IOException("it is no certificate in PEM", broken);
        }
    }

    @Override
    public String toString() {
        return "a certificate authority and its key";
    }
}
