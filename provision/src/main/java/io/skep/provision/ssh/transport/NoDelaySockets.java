package io.skep.provision.ssh.transport;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import javax.net.SocketFactory;

/**
 * Creates the socket of one connection, with TCP_NODELAY, without which a login takes about three times as long. It
 * keeps the first bytes that arrive, because SSHJ discards what a server sends in place of its greeting.
 */
final class NoDelaySockets extends SocketFactory {

    private static final int KEPT_BYTES = 32;

    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    String firstBytes() {
        return received.toString(StandardCharsets.US_ASCII);
    }

    @Override
    public Socket createSocket() throws IOException {
        Socket socket = new Socket() {
            @Override
            public InputStream getInputStream() throws IOException {
                return new FilterInputStream(super.getInputStream()) {
                    // SSHJ reads the greeting byte by byte.
                    @Override
                    public int read() throws IOException {
                        int next = super.read();
                        if (next >= 0 && received.size() < KEPT_BYTES) {
                            received.write(next);
                        }
                        return next;
                    }

                    @Override
                    public int read(byte[] buffer, int offset, int length) throws IOException {
                        return in.read(buffer, offset, length);
                    }
                };
            }
        };
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw unsupported();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw unsupported();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw unsupported();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException(
                "only unconnected sockets are supported, because SSHJ connects them itself");
    }
}
