package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the algorithms that the client offers in its first packet, SSH_MSG_KEXINIT (RFC 4253, section 7.1). */
@Timeout(60)
class AlgorithmsTest {

    @Test
    void offers_strict_key_exchange_and_no_weak_algorithms() throws Exception {
        List<List<String>> offered = offeredAlgorithms(false);

        assertThat(offered.getFirst()).contains("curve25519-sha256", "kex-strict-c-v00@openssh.com");
        assertThat(offered.stream().flatMap(List::stream))
                .noneMatch(name -> name.contains("sha1") || name.contains("md5") || name.contains("cbc"))
                .noneMatch(name -> name.startsWith("ssh-rsa") || name.startsWith("ssh-dss"))
                .noneMatch(name -> name.contains("arcfour") || name.contains("3des"));
    }

    @Test
    void offers_weak_algorithms_last_when_legacy_algorithms_are_allowed() throws Exception {
        List<List<String>> offered = offeredAlgorithms(true);

        assertThat(offered.getFirst())
                .containsSubsequence("curve25519-sha256", "diffie-hellman-group14-sha1")
                .contains("kex-strict-c-v00@openssh.com", "diffie-hellman-group1-sha1");
        assertThat(offered.get(1)).containsSubsequence("rsa-sha2-512", "ssh-rsa");
        assertThat(offered.get(2)).containsSubsequence("aes256-ctr", "aes128-cbc");
        assertThat(offered.get(4)).containsSubsequence("hmac-sha2-256", "hmac-sha1");
    }

    /**
     * Returns the name lists of the client's first packet: key exchange, host keys, then ciphers, MACs and compression
     * for each direction.
     */
    private static List<List<String>> offeredAlgorithms(boolean legacy) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SshConnections connections = TestConnections.open(Optional.empty())) {
            CompletableFuture<List<List<String>>> received = new CompletableFuture<>();
            Thread.ofVirtual().start(() -> received.complete(readKexInit(server)));
            Endpoint endpoint = new Endpoint(
                    "127.0.0.1",
                    server.getLocalPort(),
                    "root",
                    new HostTrust.Fingerprint("SHA256:" + "a".repeat(43)),
                    Credentials.of(Optional.of(Path.of("key"))),
                    Optional.empty(),
                    legacy);
            assertThatThrownBy(() -> connections.connect("alpha", endpoint, Duration.ZERO, _ -> {}))
                    .isInstanceOf(RemoteException.class);
            return received.get();
        }
    }

    private static List<List<String>> readKexInit(ServerSocket server) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write("SSH-2.0-test\r\n".getBytes(StandardCharsets.US_ASCII));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (in.readByte() != '\n') {
                // Skip the client's version line.
            }
            byte[] packet = in.readNBytes(in.readInt());
            ByteBuffer lists = ByteBuffer.wrap(packet);
            lists.position(1 + 1 + 16); // padding length, message number, cookie
            List<List<String>> names = new ArrayList<>();
            for (int list = 0; list < 8; list++) {
                byte[] text = new byte[lists.getInt()];
                lists.get(text);
                names.add(List.of(new String(text, StandardCharsets.US_ASCII).split(",")));
            }
            return names;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
