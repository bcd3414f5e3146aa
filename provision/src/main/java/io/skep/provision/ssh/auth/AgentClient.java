package io.skep.provision.ssh.auth;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.schmizz.sshj.userauth.method.AuthMethod;

/**
 * A client for an SSH agent's Unix socket (draft-ietf-sshm-ssh-agent) that lists keys and requests signatures. Private
 * keys never leave the agent. Each request uses a new connection.
 */
record AgentClient(Path socket) {

    /** A key in the agent: its public key in wire format, and its comment. */
    static final class Identity {
        private final byte[] blob;
        private final String comment;

        private Identity(byte[] blob, String comment) {
            this.blob = blob;
            this.comment = comment;
        }

        byte[] blob() {
            return blob.clone();
        }

        String comment() {
            return comment;
        }

        /** Returns the key type, such as {@code ssh-ed25519}, which is the first string of the wire format. */
        String type() {
            return new String(readString(ByteBuffer.wrap(blob)), StandardCharsets.US_ASCII);
        }
    }

    private static final byte REQUEST_IDENTITIES = 11;
    private static final byte IDENTITIES_ANSWER = 12;
    private static final byte SIGN_REQUEST = 13;
    private static final byte SIGN_RESPONSE = 14;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    /** Returns the agent's keys in the agent's order. */
    List<Identity> identities() throws IOException {
        ByteBuffer response = send(IDENTITIES_ANSWER, ByteBuffer.wrap(new byte[] {REQUEST_IDENTITIES}));
        int count = response.getInt();
        List<Identity> identities = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            byte[] blob = readString(response);
            identities.add(new Identity(blob, new String(readString(response), StandardCharsets.UTF_8)));
        }
        return identities;
    }

    /**
     * Returns the agent's signature of {@code data} in wire format. {@code flags} 2 requests rsa-sha2-256, and 4
     * requests rsa-sha2-512.
     */
    byte[] sign(Identity identity, byte[] data, int flags) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(1 + 4 + identity.blob().length + 4 + data.length + 4);
        request.put(SIGN_REQUEST).putInt(identity.blob().length).put(identity.blob());
        request.putInt(data.length).put(data).putInt(flags).flip();
        return readString(send(SIGN_RESPONSE, request));
    }

    private ByteBuffer send(byte expectedType, ByteBuffer request) throws IOException {
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            ByteBuffer framed = ByteBuffer.allocate(4 + request.remaining());
            framed.putInt(request.remaining()).put(request).flip();
            while (framed.hasRemaining()) {
                channel.write(framed);
            }
            DataInputStream in = new DataInputStream(Channels.newInputStream(channel));
            int length = in.readInt();
            if (length < 1 || length > MAX_RESPONSE_BYTES) {
                throw new IOException("the SSH agent at " + socket + " sent a response with an invalid length of "
                        + length + " bytes");
            }
            ByteBuffer response = ByteBuffer.wrap(in.readNBytes(length));
            if (response.remaining() != length || response.get() != expectedType) {
                throw new IOException("the SSH agent at " + socket + " refused the request");
            }
            return response;
        }
    }

    private static byte[] readString(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.getInt()];
        buffer.get(bytes);
        return bytes;
    }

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
}
