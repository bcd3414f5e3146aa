package io.skep.provision.ssh.transport;

import io.skep.plans.text.UninterruptibleIo;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.net.SocketFactory;

/**
 * Creates the socket of one connection, with TCP_NODELAY, without which a login takes about three times as long. It
 * keeps the first bytes that arrive, because SSHJ discards what a server sends in place of its greeting.
 */
final class NoDelaySockets extends SocketFactory implements Closeable {

    private static final int KEPT_BYTES = 32;

    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    private volatile Optional<Socket> created = Optional.empty();

    @Override
    public void close() throws IOException {
        if (created.isPresent()) {
            created.get().close();
        }
    }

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

            @Override
            public OutputStream getOutputStream() throws IOException {
                return new FilterOutputStream(super.getOutputStream()) {
                    // Every session writes its own packets. Interrupting a virtual thread that is blocked here
                    // would close the socket for all of them. If the host is gone, the keepalive ends the wait.
                    @Override
                    public void write(byte[] buffer, int offset, int length) throws IOException {
                        UninterruptibleIo.run(() -> out.write(buffer, offset, length));
                    }
                };
            }
        };
        socket.setTcpNoDelay(true);
        socket.setKeepAlive(true);
        created = Optional.of(socket);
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
