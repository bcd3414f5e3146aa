package io.skep.provision.engine.cache;

import static io.skep.provision.engine.EngineChanges.installing;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.fake.FakeHostContext;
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

/** Tests the package cache with the real apt, on hosts whose mirror is slow or down. */
@Tag("slow")
@Tag("engines")
class RealPackageCacheTest {
    /** Serves the packages that the host image carries. The first request, which is skep's sample, stalls. */
    private static final String SLOW_MIRROR = """
            mkdir /root/pool
            mv /var/cache/apt/archives/*.deb /root/pool
            cat > /root/mirror <<'END'
            use IO::Socket::INET;
            $SIG{PIPE} = "IGNORE";
            my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1", LocalPort => 8404, Listen => 9, ReuseAddr => 1) or die;
            while (my $client = $server->accept) {
                my ($name) = <$client> =~ m{/([^/_]+)_[^/]+ HTTP};
                while (<$client>) { last if /^\\r?$/ }
                sleep 3 unless $requests++;
                my ($file) = glob "/root/pool/${name}_*";
                print $client "HTTP/1.1 200 OK\\r\\nContent-Length: " . (-s $file) . "\\r\\nConnection: close\\r\\n\\r\\n", `cat $file`;
                close $client;
            }
            END
            setsid perl /root/mirror > /dev/null 2>&1 &
            """;

    private static final String USE_LOCAL_MIRROR =
            "echo 'Acquire::http { Proxy \"http://127.0.0.1:8404\"; Pipeline-Depth 0; };' > /etc/apt/apt.conf.d/99mirror\n";

    @TempDir
    Path directory;

    @Test
    void a_second_host_installs_from_the_cache_while_its_mirror_is_down() throws Exception {
        assertThat(install("first", SLOW_MIRROR)).anyMatch(line -> line.startsWith("Get:"));

        assertThat(install("second", "rm /var/cache/apt/archives/*.deb"))
                .anyMatch(line -> line.startsWith("copying the engine packages from the cache"))
                .noneMatch(line -> line.startsWith("Get:"));
    }

    /** Returns the progress lines. */
    private List<String> install(String name, String setup) throws Exception {
        try (LabHost host = LabHost.start(name, directory);
                SshConnections connections = TestConnections.open(Optional.empty())) {
            // The index must count as recent, because these mirrors do not serve it.
            host.exec(USE_LOCAL_MIRROR + "touch /var/lib/apt/lists/partial\n" + setup);
            Path key = host.newAuthorizedKey(name, "-t", "ed25519");
            FakeHostContext context = new FakeHostContext(directory)
                    .withCache(directory.resolve("cache"))
                    .withHost(
                            name,
                            connections.connect(name, host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {}));

            installing(Address.of("engine", name), Entries.NONE).run(context);

            assertThat(host.exec("systemctl is-active docker")).isEqualTo("active");
            return context.progressLines();
        }
    }
}
