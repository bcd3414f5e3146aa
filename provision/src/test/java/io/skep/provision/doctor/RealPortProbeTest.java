package io.skep.provision.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the port probe's scripts between two real hosts. */
@Tag("slow")
@Tag("hosts")
class RealPortProbeTest {
    private static final List<SwarmPort> PORTS =
            List.of(new SwarmPort("tcp", 2377, true), new SwarmPort("udp", 4789, false));

    @TempDir
    Path directory;

    @Test
    void a_receiver_exits_when_everything_has_arrived_and_a_blocked_port_is_found() throws Exception {
        try (LabHost one = LabHost.start("one", directory);
                LabHost two = LabHost.start("two", directory);
                SshConnections connections = TestConnections.open(Optional.empty())) {
            List<ProbeEndpoint> endpoints =
                    List.of(endpoint(connections, "one", one), endpoint(connections, "two", two));

            assertThat(PortProbe.probeAll(endpoints, PORTS, "word"))
                    .hasSize(4)
                    .allMatch(result -> result.state() == PortProbeResult.PortState.OPEN);

            // This receiver would outlive its command's timeout if it waited for more than the one connection.
            String receiver = PortScripts.receiver(
                            "word", 0, List.of("2377/192.0.2.1,127.0.0.1"), List.of("2377"), List.of())
                    .line()
                    .replace(" " + PortScripts.RECEIVE_SECONDS + " word", " 3600 word");
            String sender = PortScripts.sender("word", "one", List.of("tcp/127.0.0.1/2377"))
                    .line();
            assertThat(one.exec(receiver + " & while kill -0 $! 2> /dev/null; do " + sender
                            + " > /dev/null; done; wait $!"))
                    .isEqualTo("watching\ntcp 2377 127.0.0.1");

            two.exec("iptables -A INPUT -p tcp --dport 2377 -j DROP");
            assertThat(PortProbe.probeAll(endpoints, PORTS, "word"))
                    .filteredOn(result -> result.state() != PortProbeResult.PortState.OPEN)
                    .extracting(result -> result.to() + " " + result.port() + " " + result.state())
                    .containsExactly("two 2377/tcp BLOCKED");
        }
    }

    private static ProbeEndpoint endpoint(SshConnections connections, String name, LabHost host) throws Exception {
        Path key = host.newAuthorizedKey(name, "-t", "ed25519");
        return new ProbeEndpoint(
                name,
                connections.connect(name, host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {}),
                host.address(),
                List.of(host.address()),
                true);
    }
}
