package io.skep.provision.tls;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * A newly issued certificate.
 *
 * @param key the private key generated with it; empty if it was issued for an existing key
 */
public record IssuedCertificate(X509Certificate certificate, Optional<PrivateKey> key) {

    /** Returns the private key in PEM format. It must never be printed or logged. */
    public String keyPem() {
        return key.map(Pem::encode)
                .orElseThrow(() -> new IllegalStateException("the certificate was issued for an existing key"));
    }

    @Override
    public String toString() {
        return "certificate of " + certificate.getSubjectX500Principal();
    }
}
