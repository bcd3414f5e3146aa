package io.skep.provision.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.InnerServer;
import io.skep.provision.ssh.SshConnections;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hosts behind other machines, against servers within this test. */
@Timeout(60)
class JumpTunnelTest {

    private static final HostTrust NOBODY = new HostTrust.Fingerprint("SHA256:" + "a".repeat(43));

    @TempDir
    private Path folder;

    private final SshConnections connections = new SshConnections(Optional.empty());
    private InnerServer bastion;
    private InnerServer alpha;
    private InnerServer beta;

    @BeforeEach
    void start() throws IOException {
        bastion = InnerServer.start(folder, "bastion");
        alpha = InnerServer.start(folder, "alpha");
        beta = InnerServer.start(folder, "beta");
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
        Connection one = connect("alpha", alpha.endpoint().through(bastion()));
        Connection other = connect("beta", beta.endpoint().through(bastion()));

        assertThat(said(one)).isEqualTo("here");
        assertThat(said(other)).isEqualTo("here");
        assertThat(bastion.logins()).isEqualTo(1);
        assertThat(alpha.logins()).isEqualTo(1);
        assertThat(beta.logins()).isEqualTo(1);
    }

    @Test
    void bastions_stand_in_a_chain() throws Exception {
        Jump second = new Jump.Machine("alpha", alpha.endpoint().through(bastion()));

        assertThat(said(connect("beta", beta.endpoint().through(second)))).isEqualTo("here");
        assertThat(bastion.logins()).isEqualTo(1);
        assertThat(alpha.logins()).isEqualTo(1);
    }

    @Test
    void a_bastion_that_is_a_host_itself_has_one_connection_for_both() throws Exception {
        connect("bastion", bastion.endpoint());

        assertThat(said(connect("alpha", alpha.endpoint().through(bastion())))).isEqualTo("here");
        assertThat(bastion.logins()).isEqualTo(1);
    }

    @Test
    void a_lost_bastion_is_connected_to_again() throws Exception {
        Connection host = connect("alpha", alpha.endpoint().through(bastion()));
        assertThat(said(host)).isEqualTo("here");

        bastion.breakConnections();

        assertThat(said(host)).isEqualTo("here");
        assertThat(bastion.logins()).isEqualTo(2);
    }

    @Test
    void each_hop_must_prove_itself() throws Exception {
        Jump impostor = new Jump.Machine("bastion", bastion.endpoint().with(NOBODY));

        RemoteException first = refused(alpha.endpoint().through(impostor));
        RemoteException second = refused(alpha.endpoint().with(NOBODY).through(bastion()));

        assertThat(first)
                .hasMessageStartingWith("cannot reach alpha through bastion: the host key of bastion (127.0.0.1:"
                        + bastion.port() + ") has changed")
                .extracting(RemoteException::retryable)
                .isEqualTo(false);
        assertThat(second).hasMessageStartingWith("the host key of alpha (127.0.0.1:" + alpha.port() + ")");
        assertThat(alpha.logins()).isZero();
    }

    @Test
    void an_error_names_the_hop_it_is_about() throws Exception {
        Endpoint behind = alpha.endpoint().through(bastion());
        alpha.close();
        assertThat(refused(behind))
                .hasMessageStartingWith("cannot reach alpha (127.0.0.1:" + behind.port()
                        + ") through bastion (127.0.0.1:" + bastion.port() + "): bastion does not reach it")
                .extracting(RemoteException::retryable)
                .isEqualTo(true);

        bastion.passingNothingOn();
        assertThat(refused(beta.endpoint().through(bastion())))
                .hasMessageContaining("bastion does not pass connections on; set AllowTcpForwarding yes")
                .extracting(RemoteException::retryable)
                .isEqualTo(false);

        Jump closed = bastion();
        bastion.close();
        connections.close();
        assertThat(refused(beta.endpoint().through(closed)))
                .hasMessageStartingWith("cannot reach alpha through bastion: cannot reach bastion (127.0.0.1:")
                .hasMessageContaining("connection refused");
    }

    @Test
    void a_login_that_a_bastion_refuses_is_told_as_its_own() throws Exception {
        Endpoint stranger = bastion.endpoint().with(beta.endpoint().credentials());

        assertThat(refused(alpha.endpoint().through(new Jump.Machine("bastion", stranger))))
                .hasMessageStartingWith("cannot reach alpha through bastion: cannot log in to bastion")
                .extracting(RemoteException::retryable)
                .isEqualTo(false);
    }

    private Jump bastion() throws IOException {
        return new Jump.Machine("bastion", bastion.endpoint());
    }

    private Connection connect(String name, Endpoint endpoint) throws Exception {
        return connections.connect(name, endpoint, Duration.ZERO);
    }

    private RemoteException refused(Endpoint endpoint) {
        return catchThrowableOfType(RemoteException.class, () -> connect("alpha", endpoint));
    }

    private static String said(Connection connection) throws Exception {
        return connection.look(Command.reading("echo", "here")).out().strip();
    }
}
