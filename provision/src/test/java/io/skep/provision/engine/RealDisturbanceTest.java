package io.skep.provision.engine;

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
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that an installation on a real host completes in one run even if it must wait for a lock or loses its
 * connection.
 */
@Tag("slow")
@Tag("engines")
class RealDisturbanceTest {
    private static final Address ENGINE = Address.of("engine", "real");

    /** Takes a record lock as apt and dpkg do, and holds it until apt reports that it could not get the lock. */
    private static final String HOLD_LOCK = """
            cat > /root/holder <<'END'
            use Fcntl;
            open(F, ">", "LOCK") or die;
            $lock = pack("s s x4 q q l", F_WRLCK, 0, 0, 0, 0);
            fcntl(F, F_SETLK, $lock) or die;
            system("touch /run/held; until grep -qsF 'Could not get lock LOCK.' /tmp/tmp.*; do sleep 0.2; done; touch /run/missed");
            END
            setsid perl /root/holder > /dev/null 2>&1 &
            until [ -e /run/held ]; do sleep 0.1; done
            """;

    /** Kills all SSH sessions once, when the packages are unpacked but not yet configured. */
    private static final String DROP_CONNECTIONS = """
            cat > /root/cutter <<'END'
            [ "$DPKG_HOOK_ACTION" = configure ] && [ -e /usr/sbin/dockerd ] && [ ! -e /run/cut ] && pkill -9 -f 'sshd: admi[n]' && touch /run/cut
            exit 0
            END
            echo 'pre-invoke=sh /root/cutter' > /etc/dpkg/dpkg.cfg.d/cutter
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/var/lib/apt/lists/lock",
                "/var/cache/apt/archives/lock",
                "/var/lib/dpkg/lock-frontend",
                "/var/lib/dpkg/lock"
            })
    void waits_for_each_apt_lock(String lock) throws Exception {
        String expireIndex = lock.contains("lists") ? "touch -d '2 days ago' /var/lib/apt/lists/partial\n" : "";

        assertThat(installWith(expireIndex + HOLD_LOCK.replace("LOCK", lock), "/run/missed"))
                .anyMatch(line -> line.toLowerCase(Locale.ROOT).startsWith("waiting for"));
    }

    @Test
    void reconnects_if_the_connection_drops_during_the_installation() throws Exception {
        assertThat(installWith(DROP_CONNECTIONS, "/run/cut")).anyMatch(line -> line.startsWith("Setting up docker.io"));
    }

    /**
     * Installs an engine and returns the progress messages. The file {@code markerFile} proves that the disturbance
     * occurred.
     */
    private List<String> installWith(String disturbance, String markerFile) throws Exception {
        try (LabHost host = LabHost.start("disturbed", directory);
                SshConnections connections = TestConnections.open(Optional.empty())) {
            Path key = host.newAuthorizedKey("key", "-t", "ed25519");
            FakeHostContext context = new FakeHostContext(directory)
                    .withHost(
                            "real",
                            connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {}));
            host.exec(disturbance);

            installing(ENGINE, Specs.of(Entries.NONE)).run(context);

            assertThat(
                            host.exec(
                                    "ls " + markerFile
                                            + "; dpkg --audit; systemctl is-active docker; grep -c ' install docker.io' /var/log/dpkg.log"))
                    .isEqualTo(markerFile + "\nactive\n1");
            return context.progressLines();
        }
    }
}
