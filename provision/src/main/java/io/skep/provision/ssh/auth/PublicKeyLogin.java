package io.skep.provision.ssh.auth;

import java.io.IOException;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;

/**
 * Public key authentication (RFC 4252, section 7) for any key or certificate in wire format, with signing delegated to
 * a {@link Signer}.
 */
final class PublicKeyLogin extends AbstractAuthMethod {

    /** Produces a signature in wire format: the algorithm name followed by the signature. */
    @FunctionalInterface
    interface Signer {
        byte[] sign(byte[] data) throws IOException;
    }

    private final String algorithm;
    private final byte[] blob;
    private final Signer signer;

    /**
     * Creates the authentication method.
     *
     * @param algorithm the name sent to the server, such as {@code rsa-sha2-512-cert-v01@openssh.com}
     * @param blob the public key or certificate in wire format
     */
    PublicKeyLogin(String algorithm, byte[] blob, Signer signer) {
        super("publickey");
        this.algorithm = algorithm;
        this.blob = blob.clone();
        this.signer = signer;
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return buildRequest(false);
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
        if (message != Message.USERAUTH_60) {
            super.handle(message, packet);
            return;
        }
        SSHPacket request = buildRequest(true);
        byte[] dataToSign = new Buffer.PlainBuffer()
                .putString(params.getTransport().getSessionID())
                .putBuffer(request)
                .getCompactData();
        try {
            request.putBytes(signer.sign(dataToSign));
        } catch (IOException e) {
            throw new UserAuthException(e.getMessage(), e);
        }
        params.getTransport().write(request);
    }

    private SSHPacket buildRequest(boolean withSignature) throws UserAuthException {
        return super.buildReq().putBoolean(withSignature).putString(algorithm).putBytes(blob);
    }
}
