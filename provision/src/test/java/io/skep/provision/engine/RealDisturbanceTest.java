package io.skep.provision.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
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

/** An installation on a real host that is kept waiting, or loses its connection, ends whole in one run. */
@Tag("slow")
@Tag("engines")
class RealDisturbanceTest {
    private static final Address ENGINE = Address.of("engine", "real");

    /** Takes a record lock as apt and dpkg do, and keeps it until apt was heard to miss it. */
    private static final String HOLDER = """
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

    /** Ends all sessions once, when the packages are unpacked and not set up. */
    private static final String CUTTER = """
            cat > /root/cutter <<'END'
            [ "$DPKG_HOOK_ACTION" = configure ] && [ -e /usr/sbin/dockerd ] && [ ! -e /run/cut ] && pkill -9 -f 'sshd: admi[n]' && touch /run/cut
            exit 0
            END
            echo 'pre-invoke=sh /root/cutter' > /etc/dpkg/dpkg.cfg.d/cutter
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/var/lib/apt/lists/lock",
                "/var/cache/apt/archives/lock",
                "/var/lib/dpkg/lock-frontend",
                "/var/lib/dpkg/lock"
            })
    void each_lock_of_apt_is_waited_for(String lock) throws Exception {
        String lists = lock.contains("lists") ? "touch -d '2 days ago' /var/lib/apt/lists/partial\n" : "";

        assertThat(installed(lists + HOLDER.replace("LOCK", lock), "/run/missed"))
                .anyMatch(line -> line.toLowerCase(Locale.ROOT).startsWith("waiting for"));
    }

    @Test
    void a_connection_that_is_cut_in_the_middle_is_made_again() throws Exception {
        assertThat(installed(CUTTER, "/run/cut")).anyMatch(line -> line.startsWith("Setting up docker.io"));
    }

    /** What was said while an engine was installed; the file {@code proof} shows that the disturbance was met. */
    private List<String> installed(String disturbance, String proof) throws Exception {
        try (LabHost host = LabHost.start("disturbed", folder);
                SshConnections connections = new SshConnections(Optional.empty())) {
            Path key = host.allowedKey("key", "-t", "ed25519");
            FakeHostContext world = new FakeHostContext(folder)
                    .host("real", connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30)));
            host.inside(disturbance);

            new InstallEngine(ENGINE, Specs.of(Entries.NONE)).run(world);

            assertThat(
                            host.inside(
                                    "ls " + proof
                                            + "; dpkg --audit; systemctl is-active docker; grep -c ' install docker.io' /var/log/dpkg.log"))
                    .isEqualTo(proof + "\nactive\n1");
            return world.said();
        }
    }
}
