package io.skep.provision.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.EmbeddedSshServer;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests connections through jump hosts against in-process servers. */
@Timeout(60)
@Tag("tools")
class JumpTunnelTest {

    private static final HostTrust WRONG_FINGERPRINT = new HostTrust.Fingerprint("SHA256:" + "a".repeat(43));

    @TempDir
    private Path directory;

    private final SshConnections connections = TestConnections.open(Optional.empty());
    private EmbeddedSshServer bastion;
    private EmbeddedSshServer alpha;
    private EmbeddedSshServer beta;

    @BeforeEach
    void start() throws IOException {
        bastion = EmbeddedSshServer.start(directory, "bastion");
        alpha = EmbeddedSshServer.start(directory, "alpha");
        beta = EmbeddedSshServer.start(directory, "beta");
    }

    @AfterEach
    void stop() throws IOException {
        connections.close();
        bastion.close();
        alpha.close();
        beta.close();
    }

    @Test
    void hosts_behind_one_bastion_share_its_connection() throws Exception {
        Connection toAlpha = connect("alpha", alpha.endpoint().through(bastion()));
        Connection toBeta = connect("beta", beta.endpoint().through(bastion()));

        assertThat(runEcho(toAlpha)).isEqualTo("here");
        assertThat(runEcho(toBeta)).isEqualTo("here");
        assertThat(bastion.logins()).isEqualTo(1);
        assertThat(alpha.logins()).isEqualTo(1);
        assertThat(beta.logins()).isEqualTo(1);
    }

    @Test
    void connects_through_a_chain_of_bastions() throws Exception {
        Jump second = new Jump.Machine("alpha", alpha.endpoint().through(bastion()));

        assertThat(runEcho(connect("beta", beta.endpoint().through(second)))).isEqualTo("here");
        assertThat(bastion.logins()).isEqualTo(1);
        assertThat(alpha.logins()).isEqualTo(1);
    }

    @Test
    void a_bastion_that_is_also_a_host_uses_one_connection() throws Exception {
        connect("bastion", bastion.endpoint());

        assertThat(runEcho(connect("alpha", alpha.endpoint().through(bastion()))))
                .isEqualTo("here");
        assertThat(bastion.logins()).isEqualTo(1);
    }

    @Test
    void reconnects_to_a_lost_bastion() throws Exception {
        Connection host = connect("alpha", alpha.endpoint().through(bastion()));
        assertThat(runEcho(host)).isEqualTo("here");

        bastion.breakConnections();

        assertThat(runEcho(host)).isEqualTo("here");
        assertThat(bastion.logins()).isEqualTo(2);
    }

    @Test
    void verifies_the_host_key_of_each_hop() throws Exception {
        Jump impostor = new Jump.Machine("bastion", bastion.endpoint().with(WRONG_FINGERPRINT));

        RemoteException first = connectFailure(alpha.endpoint().through(impostor));
        RemoteException second =
                connectFailure(alpha.endpoint().with(WRONG_FINGERPRINT).through(bastion()));

        assertThat(first)
                .hasMessageStartingWith("cannot reach alpha through bastion: the host key of bastion (127.0.0.1:"
                        + bastion.port() + ") has changed")
                .extracting(RemoteException::retryable)
                .isEqualTo(false);
        assertThat(second).hasMessageStartingWith("the host key of alpha (127.0.0.1:" + alpha.port() + ")");
        assertThat(alpha.logins()).isZero();
    }

    @Test
    void an_error_names_the_failing_hop() throws Exception {
        Endpoint target = alpha.endpoint().through(bastion());
        alpha.close();
        assertThat(connectFailure(target))
                .hasMessageStartingWith("cannot reach alpha (127.0.0.1:" + target.port()
                        + ") through bastion (127.0.0.1:" + bastion.port() + "): bastion cannot connect to it")
                .extracting(RemoteException::retryable)
                .isEqualTo(true);

        bastion.disableForwarding();
        assertThat(connectFailure(beta.endpoint().through(bastion())))
                .hasMessageContaining("bastion does not allow TCP forwarding; set AllowTcpForwarding yes")
                .extracting(RemoteException::retryable)
                .isEqualTo(false);

        Jump closed = bastion();
        bastion.close();
        connections.close();
        assertThat(connectFailure(beta.endpoint().through(closed)))
                .hasMessageStartingWith("cannot reach alpha through bastion: cannot reach bastion (127.0.0.1:")
                .hasMessageContaining("connection refused");
    }

    @Test
    void attributes_a_rejected_login_to_the_bastion() throws Exception {
        Endpoint wrongCredentials = bastion.endpoint().with(beta.endpoint().credentials());

        assertThat(connectFailure(alpha.endpoint().through(new Jump.Machine("bastion", wrongCredentials))))
                .hasMessageStartingWith("cannot reach alpha through bastion: cannot log in to bastion")
                .extracting(RemoteException::retryable)
                .isEqualTo(false);
    }

    private Jump bastion() throws IOException {
        return new Jump.Machine("bastion", bastion.endpoint());
    }

    private Connection connect(String name, Endpoint endpoint) throws Exception {
        return connections.connect(name, endpoint, Duration.ZERO, _ -> {});
    }

    private RemoteException connectFailure(Endpoint endpoint) {
        return catchThrowableOfType(RemoteException.class, () -> connect("alpha", endpoint));
    }

    private static String runEcho(Connection connection) throws Exception {
        return connection.query(Command.readOnly("echo", "here")).stdout().strip();
    }
}
