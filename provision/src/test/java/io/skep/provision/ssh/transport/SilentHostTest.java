package io.skep.provision.ssh.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Witness;
import io.skep.provision.ssh.EmbeddedSshServer;
import io.skep.provision.ssh.SshServerFixture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the wait for a host behind a port that can stop answering, as that of a frozen machine does. */
@Timeout(60)
@Tag("tools")
@Tag("long")
class SilentHostTest extends SshServerFixture {
    private static final Witness DOWN = () -> true;

    private Gate gate;
    private Endpoint endpoint;

    @BeforeEach
    void startGate() throws IOException {
        gate = new Gate(server.port());
        Endpoint direct = server.endpoint();
        endpoint = new Endpoint(
                direct.address(),
                gate.listener.getLocalPort(),
                direct.user(),
                direct.trust(),
                direct.credentials(),
                Optional.empty(),
                false);
    }

    @AfterEach
    void stopGate() throws IOException {
        gate.opened.countDown();
        gate.listener.close();
    }

    @Test
    void a_host_that_is_reported_down_is_waited_for_once_and_found_again_when_it_returns() throws Exception {
        AtomicInteger questions = new AtomicInteger();
        Witness witness = () -> questions.incrementAndGet() > 0;

        for (int read = 0; read < 3; read++) {
            assertThatThrownBy(() -> connections.connectForRead("alpha", endpoint, witness))
                    .isInstanceOf(NoAnswerException.class)
                    .hasMessageEndingWith("it does not answer, and the managers list its node as down");
        }
        assertThat(questions).hasValue(1);

        gate.opened.countDown();
        while (!answers()) {
            Thread.sleep(50);
        }
    }

    @Test
    void a_slow_host_that_is_not_reported_down_is_waited_for() throws Exception {
        Witness stillUp = () -> {
            gate.opened.countDown();
            return false;
        };

        connections.connectForRead("alpha", endpoint, stillUp);

        assertThat(server.logins()).isEqualTo(1);
    }

    @Test
    void a_step_waits_for_a_host_that_a_read_has_found_silent() throws Exception {
        assertThat(answers()).isFalse();
        gate.opened.countDown();

        connections.connect("alpha", endpoint, Duration.ofSeconds(30), _ -> {});

        assertThat(answers()).isTrue();
    }

    @Test
    void a_busy_server_that_closes_a_connection_is_tried_again() throws Exception {
        gate.toClose.set(2);
        gate.opened.countDown();

        assertThat(answers()).isTrue();
    }

    @Test
    void giving_up_a_host_keeps_the_connection_to_its_jump_host() throws Exception {
        try (EmbeddedSshServer bastion = EmbeddedSshServer.start(directory, "bastion")) {
            Jump jump = new Jump.Machine("bastion", bastion.endpoint());

            assertThatThrownBy(() -> connections.connectForRead("frozen", endpoint.through(jump), DOWN))
                    .hasMessageEndingWith("the managers list its node as down");
            connections.connectForRead("alpha", server.endpoint().through(jump), Witness.NONE);

            assertThat(bastion.logins()).isEqualTo(1);
        }
    }

    private boolean answers() throws RemoteException, InterruptedException {
        try {
            connections.connectForRead("alpha", endpoint, DOWN);
            return true;
        } catch (NoAnswerException _) {
            return false;
        }
    }

    /** Accepts connections, and passes them on to the server only once it is opened. */
    private static final class Gate {
        final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        final CountDownLatch opened = new CountDownLatch(1);
        final AtomicInteger toClose = new AtomicInteger();

        Gate(int port) throws IOException {
            inBackground(() -> {
                while (true) {
                    Socket client = listener.accept();
                    inBackground(() -> forward(client, port));
                }
            });
        }

        private long forward(Socket client, int port) throws IOException, InterruptedException {
            try (client) {
                opened.await();
                if (toClose.getAndDecrement() > 0) {
                    return 0;
                }
                try (Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    inBackground(() -> server.getInputStream().transferTo(client.getOutputStream()));
                    return client.getInputStream().transferTo(server.getOutputStream());
                }
            }
        }

        /** The work ends with an exception when its socket is closed. */
        private static void inBackground(Callable<Long> work) {
            Thread.startVirtualThread(new FutureTask<>(work));
        }
    }
}
