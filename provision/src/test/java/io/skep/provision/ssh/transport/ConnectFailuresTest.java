package io.skep.provision.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectFailuresTest {

    @Test
    void a_failure_after_waiting_is_not_retryable() throws IOException {
        int port = closedPort();

        assertThat(connectFailure(port, Duration.ZERO))
                .hasMessageContaining("connection refused")
                .extracting(RemoteException::retryable)
                .isEqualTo(true);
        assertThat(connectFailure(port, Duration.ofMillis(1)))
                .hasMessageContaining("cannot reach bravo (127.0.0.1:" + port + "): connection refused")
                .extracting(RemoteException::retryable)
                .isEqualTo(false);
    }

    @Test
    void an_unknown_host_name_is_not_retryable_but_a_timeout_is() {
        assertThat(ConnectFailures.toRemoteException("bravo", new UnknownHostException("bravo"))
                        .retryable())
                .isFalse();
        assertThat(ConnectFailures.toRemoteException("bravo", new SocketTimeoutException())
                        .retryable())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Not allowed at this time", "Exceeded MaxStartups"})
    void a_server_that_turns_the_address_away_is_not_said_to_be_booting(String refusal) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<Integer> answer = new FutureTask<>(() -> {
                try (Socket client = server.accept()) {
                    client.getOutputStream().write((refusal + "\r\n").getBytes(StandardCharsets.US_ASCII));
                    client.shutdownOutput();
                    return client.getInputStream().readAllBytes().length;
                }
            });
            Thread.ofVirtual().start(answer);

            assertThat(connectFailure(server.getLocalPort(), Duration.ZERO))
                    .hasMessageContaining("PerSourcePenalties")
                    .hasMessageNotContaining("booting")
                    .matches(RemoteException::retryable);
            assertThat(answer.get()).isPositive();
        }
    }

    private static RemoteException connectFailure(int port, Duration timeout) {
        Endpoint endpoint = new Endpoint(
                "127.0.0.1",
                port,
                "root",
                Optional.of(Path.of("key")),
                new HostTrust.Fingerprint("SHA256:" + "a".repeat(43)));
        try (SshConnections connections = TestConnections.open(Optional.empty())) {
            return catchThrowableOfType(
                    RemoteException.class, () -> connections.connect("bravo", endpoint, timeout, _ -> {}));
        }
    }

    private static int closedPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
