package io.skep.provision.ssh.auth;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.util.Optional;
import net.schmizz.sshj.common.Buffer;

/**
 * A certificate a host shows (PROTOCOL.certkeys). That its authority signed it, and that its time and its names are right, SSHJ has checked
 * before it asks us; what OpenSSH checks besides is checked here.
 */
record HostCertificate(Certificate<?> certificate) {

    private static final long FOR_HOSTS = 2;

    /** The fingerprint of the authority that signed it. */
    String authority() {
        return Fingerprint.of(certificate.getSignatureKey());
    }

    /** What is wrong with it; empty where nothing is. */
    Optional<String> fault() {
        if (certificate.getType() != FOR_HOSTS) {
            return Optional.of("it is a user's");
        } else if (certificate.getValidPrincipals().isEmpty()) {
            return Optional.of("it names no host");
        } else if (!certificate.getCritOptions().isEmpty()) {
            return Optional.of("it has options that are not known: "
                    + String.join(", ", certificate.getCritOptions().keySet()));
        }
        return signedWithSha1() ? Optional.of("it is signed with SHA-1") : Optional.empty();
    }

    private boolean signedWithSha1() {
        try {
            return !SafeAlgorithms.strong(new Buffer.PlainBuffer(certificate.getSignature()).readString());
        } catch (Buffer.BufferException unreadable) {
            return true;
        }
    }
}
