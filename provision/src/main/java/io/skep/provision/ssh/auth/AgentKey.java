package io.skep.provision.ssh.auth;

import java.io.IOException;
import net.schmizz.sshj.userauth.method.AuthMethod;

/** Authenticates with one key or certificate in an SSH agent, which produces the signature. */
record AgentKey(AgentClient agent, AgentClient.Identity identity) {

    private static final int SIGN_WITH_SHA256 = 2;

    AuthMethod authMethod() {
        return new PublicKeyLogin(algorithm(), identity.blob(), this::sign);
    }

    private byte[] sign(byte[] data) throws IOException {
        try {
            return agent.sign(identity, data, isRsa() ? SIGN_WITH_SHA256 : 0);
        } catch (IOException e) {
            throw new IOException("the SSH agent failed to sign with " + identity.comment(), e);
        }
    }

    /**
     * Returns the signature algorithm. The RSA key type is named after its legacy SHA-1 signature, so it maps to the
     * SHA-256 variant.
     */
    private String algorithm() {
        return identity.type().replaceFirst("^ssh-rsa", "rsa-sha2-256");
    }

    private boolean isRsa() {
        return identity.type().startsWith("ssh-rsa");
    }
}
