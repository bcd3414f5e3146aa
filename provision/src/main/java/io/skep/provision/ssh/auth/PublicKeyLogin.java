package io.skep.provision.ssh.auth;

import java.io.IOException;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;

/**
 * Logging in with a public key or a certificate in whatever wire form it has, the signature being made elsewhere: public key
 * authentication (RFC 4252, section 7).
 */
final class PublicKeyLogin extends AbstractAuthMethod {

    /** Makes a signature in wire form: the name of its algorithm and the signature itself. */
    @FunctionalInterface
    interface Signer {
        byte[] sign(byte[] data) throws IOException;
    }

    private final String algorithm;
    private final byte[] blob;
    private final Signer signer;

    /**
     * @param algorithm as the server is told it, {@code rsa-sha2-512-cert-v01@openssh.com}
     * @param blob the public key or certificate in wire form
     */
    PublicKeyLogin(String algorithm, byte[] blob, Signer signer) {
        super("publickey");
        this.algorithm = algorithm;
        this.blob = blob.clone();
        this.signer = signer;
    }

    @Override
    protected SSHPacket buildReq() throws UserAuthException {
        return request(false);
    }

    @Override
    public void handle(Message message, SSHPacket packet) throws UserAuthException, TransportException {
        if (message != Message.USERAUTH_60) {
            super.handle(message, packet);
            return;
        }
        SSHPacket request = request(true);
        byte[] signed = new Buffer.PlainBuffer()
                .putString(params.getTransport().getSessionID())
                .putBuffer(request)
                .getCompactData();
        try {
            request.putBytes(signer.sign(signed));
        } catch (IOException refused) {
            throw new UserAuthException(refused.getMessage(), refused);
        }
        params.getTransport().write(request);
    }

    private SSHPacket request(boolean signed) throws UserAuthException {
        return super.buildReq().putBoolean(signed).putString(algorithm).putBytes(blob);
    }
}
