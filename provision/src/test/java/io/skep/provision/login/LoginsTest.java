package io.skep.provision.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.SshServerFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class LoginsTest extends SshServerFixture {
    @Test
    void a_key_that_is_wrong_public_or_missing_is_a_refusal() throws IOException {
        for (Path key : new Path[] {server.hostKey(), Path.of(server.hostKey() + ".pub"), directory.resolve("none")}) {
            assertThat(isRefused(server.endpoint().with(Credentials.of(Optional.of(key)))))
                    .as(key.toString())
                    .isTrue();
        }
    }

    @Test
    void an_unknown_host_key_is_a_refusal() throws IOException {
        HostTrust nobody = new HostTrust.KnownHosts(directory.resolve("no-known-hosts"));
        Optional<Path> key = server.endpoint().credentials().key();

        assertThat(isRefused(new Endpoint("127.0.0.1", server.port(), "root", key, nobody)))
                .isTrue();
    }

    @Test
    void a_server_that_is_down_has_not_refused() throws IOException {
        Endpoint endpoint = server.endpoint();
        server.close();

        assertThat(isRefused(endpoint)).isFalse();
    }

    private boolean isRefused(Endpoint endpoint) {
        return Logins.isRefusal(assertThrows(
                RemoteException.class, () -> connections.connect("alpha", endpoint, Duration.ZERO, _ -> {})));
    }
}
