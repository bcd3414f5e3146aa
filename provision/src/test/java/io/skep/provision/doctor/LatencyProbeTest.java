package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class LatencyProbeTest {

    @Test
    void the_script_times_accepted_and_refused_connections_but_no_other_failure()
            throws IOException, InterruptedException {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (ServerSocket listening = new ServerSocket(0, 10, loopback);
                Socket bound = new Socket()) {
            // A port that is bound but not listening refuses connections.
            bound.bind(new InetSocketAddress(loopback, 0));
            String open = "127.0.0.1/" + listening.getLocalPort();
            String closed = "127.0.0.1/" + bound.getLocalPort();
            Process shell = new ProcessBuilder(
                            "sh",
                            "-c",
                            LatencyProbe.command(List.of(open, closed, "127.0.0.1/no-such-port"))
                                    .line())
                    .start();

            String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(shell.waitFor()).isZero();
            assertThat(LatencyProbe.parse(output)).containsOnlyKeys(open, closed);
        }
    }

    @Test
    void takes_the_lowest_sample_and_ignores_other_lines() {
        assertThat(LatencyProbe.parse("Welcome\nrtt a/1 9.100\nrtt a/1 0.412\nrtt a/1 -3.000\nrtt b/1 12\n"))
                .isEqualTo(Map.of("a/1", Duration.ofNanos(412_000), "b/1", Duration.ofMillis(12)));
    }
}
