package io.skep.provision.ssh.auth;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;

/**
 * An OpenSSH certificate presented by a host (PROTOCOL.certkeys). SSHJ has already verified the CA's signature, the
 * validity period and the principals. This class performs the remaining checks that OpenSSH does.
 */
record HostCertificate(Certificate<?> certificate) {

    private static final long HOST_CERTIFICATE_TYPE = 2;

    /** Returns the fingerprint of the CA that signed the certificate. */
    String caFingerprint() {
        return Fingerprint.of(certificate.getSignatureKey());
    }

    /** Returns why the certificate is unacceptable, or empty if it is acceptable. */
    Optional<String> findProblem() {
        if (certificate.getType() != HOST_CERTIFICATE_TYPE) {
            return Optional.of("it is a user certificate");
        } else if (certificate.getValidPrincipals().isEmpty()) {
            return Optional.of("it lists no host names");
        } else if (!certificate.getCritOptions().isEmpty()) {
            return Optional.of("it has unsupported critical options: "
                    + String.join(", ", certificate.getCritOptions().keySet()));
        }
        return isSignedWithSha1() ? Optional.of("it is signed with SHA-1") : Optional.empty();
    }

    private boolean isSignedWithSha1() {
        try {
            return !SafeAlgorithms.isStrong(new Buffer.PlainBuffer(certificate.getSignature()).readString());
        } catch (Buffer.BufferException e) {
            return true;
        }
    }
}
