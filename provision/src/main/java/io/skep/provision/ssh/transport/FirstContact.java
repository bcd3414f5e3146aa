package io.skep.provision.ssh.transport;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.security.PublicKey;
import java.util.Base64;
import java.util.List;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.transport.verification.HostKeyVerifier;

/** Accepts any host key and remembers the last one. Only for the login by which a new machine's key gets known. */
final class FirstContact implements HostKeyVerifier {
    private volatile String lastKey = "";

    /** Returns the key as a line such as {@code ssh-ed25519 AAAA...}. */
    String lastKey() {
        return lastKey;
    }

    @Override
    public boolean verify(String hostname, int port, PublicKey key) {
        PublicKey hostKey = key instanceof Certificate<?> certificate ? certificate.getKey() : key;
        byte[] encoded = new Buffer.PlainBuffer().putPublicKey(hostKey).getCompactData();
        lastKey = KeyType.fromKey(hostKey) + " " + Base64.getEncoder().encodeToString(encoded);
        return true;
    }

    @Override
    public List<String> findExistingAlgorithms(String hostname, int port) {
        return List.of();
    }
}
