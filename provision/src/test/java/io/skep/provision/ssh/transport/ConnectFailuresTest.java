package io.skep.provision.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.SshConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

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

    private static RemoteException connectFailure(int port, Duration timeout) {
        Endpoint endpoint = new Endpoint(
                "127.0.0.1",
                port,
                "root",
                Optional.of(Path.of("key")),
                new HostTrust.Fingerprint("SHA256:" + "a".repeat(43)));
        try (SshConnections connections = new SshConnections(Optional.empty())) {
            return catchThrowableOfType(RemoteException.class, () -> connections.connect("bravo", endpoint, timeout));
        }
    }

    private static int closedPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
