package io.skep.swarm.service.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the relay of {@code skep forward} against a server on this machine. */
@Tag("tools")
@Timeout(120)
class RelayScriptTest {
    private static final byte[] REQUEST = {0, -1, 13, 10};

    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.3"));
        server.setSoTimeout(60_000);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void a_server_on_a_later_address_answers_after_the_end_of_the_request() throws IOException {
        Process relay = relay("127.0.0.2", "127.0.0.3").start();
        try (Socket accepted = server.accept()) {
            assertRequestArrivesAndEnds(relay, accepted);
            accepted.getOutputStream().write('x');
        }

        assertThat(relay.getInputStream().readAllBytes()).containsExactly('+', 'x');
    }

    @Test
    void the_relay_ends_when_the_server_hangs_up() throws Exception {
        Process relay = relay("127.0.0.3").start();
        server.accept().close();

        assertThat(relay.waitFor()).isZero();
    }

    @Test
    void a_port_without_a_server_is_reported() throws IOException {
        assertThat(relay("127.0.0.2").start().getInputStream()).hasContent("-");
    }

    @Test
    void without_perl_and_python_the_server_still_sees_the_client_leave(@TempDir Path bin) throws IOException {
        for (String program : List.of("cat", "sleep")) {
            Files.createSymbolicLink(bin.resolve(program), Path.of("/bin", program));
        }
        ProcessBuilder builder = relay("127.0.0.3");
        builder.environment().put("PATH", bin.toString());
        Process relay = builder.start();

        try (Socket accepted = server.accept()) {
            assertRequestArrivesAndEnds(relay, accepted);
        }
    }

    private static void assertRequestArrivesAndEnds(Process relay, Socket accepted) throws IOException {
        try (OutputStream out = relay.getOutputStream()) {
            out.write(REQUEST);
        }
        accepted.setSoTimeout(60_000);
        assertThat(accepted.getInputStream().readAllBytes()).isEqualTo(REQUEST);
    }

    private ProcessBuilder relay(String... addresses) {
        return new ProcessBuilder(new ContainerNetwork("here", 0, List.of(addresses)).relay(server.getLocalPort()));
    }
}
