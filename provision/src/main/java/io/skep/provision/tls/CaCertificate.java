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
 * A CA certificate, with its private key if this machine has it.
 *
 * @param key the private key, which must never be printed or logged
 */
record CaCertificate(X509Certificate certificate, Optional<PrivateKey> key) {

    /** Returns whether the private key is available. */
    boolean canSign() {
        return key.isPresent();
    }

    /** Returns whether the PEM text contains exactly this certificate. */
    boolean matchesPem(String pem) {
        try {
            return Pem.parseCertificates(pem).equals(List.of(certificate));
        } catch (CertificateException e) {
            return false;
        }
    }

    /** Returns whether a private key belongs to a certificate, by verifying a test signature. */
    static boolean keyMatches(PrivateKey key, X509Certificate certificate) {
        try {
            byte[] sample = "skep".getBytes(StandardCharsets.US_ASCII);
            Signature signature = Signature.getInstance(KeyType.signatureAlgorithm(key.getAlgorithm()));
            signature.initSign(key);
            signature.update(sample);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(sample);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal() + (canSign() ? " with its key" : " without its key");
    }
}
