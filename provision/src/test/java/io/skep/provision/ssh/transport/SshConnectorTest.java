package io.skep.provision.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SshConnectorTest {

    @Test
    void an_interrupted_write_leaves_the_shared_socket_open() throws Exception {
        byte[] moreThanTheBuffersHold = new byte[8 << 20];
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket socket = new NoDelaySockets().createSocket()) {
            socket.setSendBufferSize(1 << 16);
            socket.connect(server.getLocalSocketAddress());
            FutureTask<Boolean> write = new FutureTask<>(() -> {
                Thread.currentThread().interrupt();
                socket.getOutputStream().write(moreThanTheBuffersHold);
                return Thread.interrupted();
            });

            Thread writer = Thread.startVirtualThread(write);
            while (writer.isAlive() && writer.getState() != Thread.State.WAITING) {
                Thread.sleep(1);
            }

            assertThat(socket.isClosed()).isFalse();
            try (Socket peer = server.accept()) {
                peer.getInputStream().skipNBytes(moreThanTheBuffersHold.length);
                assertThat(write.get()).as("the interrupt status").isTrue();
            }
        }
    }
}
