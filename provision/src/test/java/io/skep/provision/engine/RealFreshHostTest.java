package io.skep.provision.engine;

import static io.skep.provision.engine.EngineChanges.installing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests installing an engine on a newly created real host, first with a failing mirror and then while cloud-init is
 * still using apt.
 */
@Tag("slow")
@Tag("engines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealFreshHostTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final Entries SPEC = Specs.of(
            Entries.of(Map.of("version", Values.text("20.10"), "labels", Values.textEntries(Map.of("size", "small")))));

    /** Answers every request with 404. */
    private static final String BROKEN_MIRROR = """
            cat > /root/mirror <<'END'
            use IO::Socket::INET;
            my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1", LocalPort => 8404, Listen => 9, ReuseAddr => 1) or die;
            while (my $client = $server->accept) {
                while (<$client>) { last if /^\\r?$/ }
                print $client "HTTP/1.1 404 Not Found\\r\\nContent-Length: 0\\r\\nConnection: close\\r\\n\\r\\n";
                close $client;
            }
            END
            setsid perl /root/mirror > /dev/null 2>&1 &
            echo 'Acquire::http::Proxy "http://127.0.0.1:8404";' > /etc/apt/apt.conf.d/99mirror
            mv /var/cache/apt/archives /root/archives
            mkdir -p /var/cache/apt/archives/partial
            """;

    /** Installs a cloud-init stub that initially reports that it has finished. */
    private static final String CLOUD_INIT = """
            touch /run/set-up
            cat > /usr/bin/cloud-init <<'END'
            #!/bin/sh
            [ "$*" = 'status --wait' ] || exit 2
            while [ ! -e /run/set-up ]; do sleep 0.1; done
            END
            chmod +x /usr/bin/cloud-init
            """;

    /** Simulates a running cloud-init, which leaves packages half installed until it finishes. */
    private static final String CLOUD_INIT_RUNNING = """
            rm -r /etc/apt/apt.conf.d/99mirror /var/cache/apt/archives
            mv /root/archives /var/cache/apt/archives
            rm /run/set-up
            mkdir /run/cloud-init; touch /run/cloud-init/status.json
            cd /root && apt-get -q download iptables && dpkg --unpack iptables_*.deb
            setsid sh -c 'sleep 4; dpkg --configure iptables; touch /run/set-up' > /dev/null 2>&1 &
            """;

    @TempDir
    static Path directory;

    private static LabHost host;
    private static SshConnections connections;
    private static FakeHostContext context;

    @BeforeAll
    static void start() throws Exception {
        host = LabHost.start("engine", directory);
        host.exec(CLOUD_INIT);
        Path key = host.newAuthorizedKey("key", "-t", "ed25519");
        connections = TestConnections.open(Optional.empty());
        Connection connection =
                connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {});
        context = new FakeHostContext(directory).withHost("real", connection);
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
    }

    @Test
    @Order(1)
    void reports_a_404_from_the_mirror_and_leaves_nothing_on_the_host() {
        host.exec(BROKEN_MIRROR);

        assertThatThrownBy(RealFreshHostTest::install)
                .hasMessageContainingAll("real: Docker Engine could not be installed", "404");

        assertThat(host.exec("dpkg --audit; find /etc/docker /var/lib/skep/engine-before -type f 2> /dev/null || true"))
                .isEmpty();
    }

    @Test
    @Order(2)
    void waits_for_cloud_init_and_succeeds_in_one_run() throws Exception {
        host.exec(CLOUD_INIT_RUNNING);

        install();

        assertThat(context.progressLines()).contains("waiting for cloud-init");
        assertThat(host.exec("dpkg --audit; ls /run/set-up; docker info -f '{{json .Labels}}'"))
                .isEqualTo("/run/set-up\n[\"size=small\"]");
    }

    private static void install() throws Exception {
        context.nextStep();
        installing(ENGINE, SPEC).run(context);
    }
}
