package io.skep.cli.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class PortForwarderTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final BlockingQueue<String> failures = new LinkedBlockingQueue<>();

    @ParameterizedTest
    @CsvSource({"5432, 5432, 5432", "8080:80, 8080, 80", ":80, 0, 80", "0:65535, 0, 65535"})
    void ports_are_written_as_for_kubectl(String text, int local, int remote) {
        assertThat(ForwardedPort.parse(text)).isEqualTo(new ForwardedPort(local, remote));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "80:", "80:65536", "65536:80", "53/udp", "1:2:3", "99999999999"})
    void anything_else_is_refused(String text) {
        assertThatThrownBy(() -> ForwardedPort.parse(text)).hasMessageStartingWith("Invalid port " + text + ":");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1:80", "::1, [::1]:80", "::, [::]:80", "fd00::10:1, [fd00::10:1]:80"})
    void an_address_is_shown_as_users_write_it(String address, String shown) {
        assertThat(new PortForwarder.BoundPort(InetAddress.ofLiteral(address), 80, 1).endpoint())
                .isEqualTo(shown);
    }

    @Test
    void clients_are_served_at_once_on_one_port_of_each_loopback() throws IOException {
        try (PortForwarder forwarder = new PortForwarder(_ -> echo(), failures::add)) {
            List<InetAddress> addresses = PortForwarder.parseAddresses(List.of("localhost", "127.0.0.1"));
            int port = forwarder
                    .listen(addresses, ForwardedPort.parse(":80"))
                    .getFirst()
                    .local();

            assertThat(addresses).allMatch(InetAddress::isLoopbackAddress);
            try (Socket first = new Socket(addresses.getFirst(), port);
                    Socket second = new Socket(addresses.getLast(), port)) {
                assertEchoes(second, new byte[] {0, -1, 13, 10});
                assertEchoes(first, new byte[] {1});
            }
            assertThat(failures).isEmpty();
        }
    }

    @Test
    void a_failure_ends_only_its_own_connection() throws Exception {
        AtomicBoolean isDown = new AtomicBoolean(true);
        PortForwarder.PortDialer dialer = _ -> {
            if (isDown.getAndSet(false)) {
                throw new RemoteException("alpha does not answer", true);
            }
            return echo();
        };
        try (PortForwarder forwarder = new PortForwarder(dialer, failures::add)) {
            int port = forwarder
                    .listen(List.of(LOOPBACK), ForwardedPort.parse(":80"))
                    .getFirst()
                    .local();

            try (Socket client = new Socket(LOOPBACK, port)) {
                assertThat(client.getInputStream().read()).isNegative();
            }
            assertThat(failures.take()).isEqualTo("A connection to port 80 failed: alpha does not answer.");
            try (Socket client = new Socket(LOOPBACK, port)) {
                assertEchoes(client, new byte[] {1});
            }
        }
    }

    private static void assertEchoes(Socket client, byte[] bytes) throws IOException {
        client.getOutputStream().write(bytes);
        client.shutdownOutput();
        assertThat(client.getInputStream().readAllBytes()).isEqualTo(bytes);
    }

    private static RemoteStream echo() throws IOException {
        Pipe pipe = Pipe.open();
        return new EchoStream(Channels.newInputStream(pipe.source()), Channels.newOutputStream(pipe.sink()));
    }

    private record EchoStream(InputStream in, OutputStream out) implements RemoteStream {
        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
