package io.skep.provision.ssh.auth;

import java.io.IOException;
import net.schmizz.sshj.userauth.method.AuthMethod;

/** Logging in with one key, or one certificate, that an SSH agent holds: it makes the signature. */
record AgentKey(AgentClient agent, AgentClient.Identity identity) {

    private static final int SIGN_WITH_SHA256 = 2;

    AuthMethod login() {
        return new PublicKeyLogin(algorithm(), identity.blob(), this::sign);
    }

    private byte[] sign(byte[] data) throws IOException {
        try {
            return agent.sign(identity, data, rsa() ? SIGN_WITH_SHA256 : 0);
        } catch (IOException refused) {
            throw new IOException("the SSH agent did not sign with " + identity.comment(), refused);
        }
    }

    /** RSA keys bear the name of their old signature, which hashes with SHA-1. */
    private String algorithm() {
        return identity.type().replaceFirst("^ssh-rsa", "rsa-sha2-256");
    }

    private boolean rsa() {
        return identity.type().startsWith("ssh-rsa");
    }
}
