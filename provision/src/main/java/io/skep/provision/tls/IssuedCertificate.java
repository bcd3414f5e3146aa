package io.skep.provision.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * A certificate that was made just now.
 *
 * @param key the private key that was made with it; empty where it is for a key that somebody else keeps
 */
public record IssuedCertificate(X509Certificate certificate, Optional<PrivateKey> key) {

    /** The private key as text; never shown or logged. */
    public String keyText() {
        return key.map(Pem::of).orElseThrow(() -> new IllegalStateException("it was made for a key that was there"));
    }

    @Override
    public String toString() {
        return "certificate of " + certificate.getSubjectX500Principal();
    }
}
