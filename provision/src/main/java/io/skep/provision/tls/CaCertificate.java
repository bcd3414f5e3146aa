package io.skep.provision.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The certificate of an authority, and its private key where this machine has it.
 *
 * @param key never shown or logged
 */
record CaCertificate(X509Certificate certificate, Optional<PrivateKey> key) {

    /** Whether it can sign. */
    boolean signs() {
        return key.isPresent();
    }

    /** Whether a text in PEM is its certificate. */
    boolean is(String pem) {
        try {
            return Pem.certificates(pem).equals(List.of(certificate));
        } catch (CertificateException broken) {
            return false;
        }
    }

    /** Whether a private key belongs to a certificate: what it signs is checked with the certificate. */
    static boolean fits(PrivateKey key, X509Certificate certificate) {
        try {
            byte[] sample = "skep".getBytes(StandardCharsets.US_ASCII);
            Signature signature = Signature.getInstance(KeyType.signature(key.getAlgorithm()));
            signature.initSign(key);
            signature.update(sample);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(sample);
            return signature.verify(signed);
        } catch (GeneralSecurityException another) {
            return false;
        }
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal() + (signs() ? " with its key" : " without its key");
    }
}
