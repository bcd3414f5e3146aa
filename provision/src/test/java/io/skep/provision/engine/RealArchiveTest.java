package io.skep.provision.engine;

import static io.skep.provision.engine.EngineChanges.installing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.step.ChangeEngine;
import io.skep.provision.engine.step.EnginePart;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

/** Tests installing an engine from an archive of static binaries on one real host. The tests run in order. */
@Tag("slow")
@Tag("engines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealArchiveTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final String VERSION = "docker version -f '{{.Server.Version}}'";
    private static final String COUNT_STARTS = "journalctl --sync; journalctl -u docker -o cat | grep -c 'Starting up'";
    private static final String RUN_CONTAINER = "docker run --rm --network none alive:1 /busybox echo alive";

    @TempDir
    static Path directory;

    private static LabHost host;
    private static SshConnections connections;
    private static FakeHostContext context;

    @BeforeAll
    static void start() throws Exception {
        host = LabHost.start("engine", directory);
        host.exec(RealRepositoryTest.readScript("docker-archives.sh"));
        Path key = host.newAuthorizedKey("key", "-t", "ed25519");
        connections = TestConnections.open(Optional.empty());
        Connection connection =
                connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {});
        context = new FakeHostContext(directory).withHost("real", connection);
        Files.write(
                directory.resolve("old.tgz"),
                connection.download("/srv/old.tgz").orElseThrow());
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
    }

    @Test
    @Order(1)
    void checksum_mismatch_leaves_nothing_on_the_host() throws Exception {
        assertThatThrownBy(() -> install(spec("file", "old.tgz", "0".repeat(64))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("real: checksum mismatch for old.tgz");
        assertThatThrownBy(() -> install(spec("url", "file:///srv/new.tgz", "0".repeat(64))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("is not the file that is asked for", checksum("new"));

        assertThat(host.exec(
                        "ls -A /usr/local/libexec/skep-docker /var/lib/skep/archives /etc/docker 2> /dev/null || true"))
                .doesNotContain("daemon.json", "tgz", "0000");
    }

    @Test
    @Order(2)
    void uploads_a_local_archive_and_runs_containers() throws Exception {
        Entries spec =
                spec("file", "old.tgz", checksum("old")).with("labels", Values.textEntries(Map.of("size", "small")));

        install(spec);

        assertThat(host.exec(VERSION)).startsWith("20.10.");
        assertThat(host.exec("docker info -f '{{json .Labels}}'; systemctl is-enabled docker.service docker.socket"))
                .isEqualTo("[\"size=small\"]\nenabled\nenabled");
        host.exec("docker import /srv/busybox.tar alive:1");
        assertThat(host.exec(RUN_CONTAINER)).isEqualTo("alive");
        assertThat(refresh(spec).values()).isEqualTo(spec);
        assertThat(host.exec("ls -A /var/lib/skep/archives")).isEmpty();
    }

    @Test
    @Order(3)
    void detects_a_different_archive_and_replaces_the_engine() throws Exception {
        Entries spec = spec("url", "file:///srv/new.tgz", checksum("new"));
        assertThat(Values.entriesOf(refresh(spec).values(), "archive").get("sha256"))
                .isEqualTo(Values.text("another"));

        install(spec);

        assertThat(host.exec(VERSION)).startsWith("26.1.");
        assertThat(host.exec(RUN_CONTAINER)).isEqualTo("alive");
        assertThat(refresh(spec).values()).isEqualTo(spec);
    }

    @Test
    @Order(4)
    void another_archive_and_a_new_setting_restart_the_engine_once() throws Exception {
        Entries spec = spec("file", "old.tgz", checksum("old")).with("log_driver", Values.text("local"));
        int starts = Integer.parseInt(host.exec(COUNT_STARTS));

        context.nextStep();
        new ChangeEngine(
                        ENGINE,
                        spec,
                        List.of(EnginePart.BINARIES, EnginePart.SETTINGS),
                        spec,
                        Entries.NONE,
                        /* renewCertificate= */ false,
                        /* drained= */ false,
                        /* nodeAddress= */ "",
                        /* previousVersion= */ "",
                        /* newEngine= */ false)
                .run(context);

        assertThat(Integer.parseInt(host.exec(COUNT_STARTS))).isEqualTo(starts + 1);
        assertThat(host.exec("docker info -f '{{.ServerVersion}} {{.LoggingDriver}}'"))
                .startsWith("20.10.")
                .endsWith(" local");
        assertThat(refresh(spec).values()).isEqualTo(spec);
    }

    @Test
    @Order(5)
    void uninstalling_twice_leaves_only_the_data() throws Exception {
        Entries spec = spec("url", "file:///srv/new.tgz", checksum("new"));
        // As in a plan, skep's settings are removed first.
        context.nextStep();
        new UnconfigureEngine(ENGINE, spec).run(context);

        for (int times = 0; times < 2; times++) {
            context.nextStep();
            new UninstallEngine(ENGINE, spec).run(context);
        }

        assertThat(
                        host.exec(
                                "pidof dockerd; find /usr/bin /usr/local /etc/systemd -name '*docker*'; ls -d /var/lib/docker/image"))
                .isEqualTo("/var/lib/docker/image");
    }

    private static Entries spec(String attribute, String location, String checksum) {
        return Specs.of(Entries.of(Map.of(
                "source",
                Values.text("archive"),
                "archive",
                Values.textEntries(Map.of(attribute, location, "sha256", checksum)))));
    }

    private static String checksum(String name) {
        return host.exec("sha256sum < /srv/" + name + ".tgz | cut -d ' ' -f 1");
    }

    private static Observed.Present refresh(Entries spec) throws Exception {
        return (Observed.Present) new EngineType()
                .read(context, new RefreshTarget(ENGINE, Optional.of(spec), Optional.empty(), Entries.NONE));
    }

    private static void install(Entries spec) throws Exception {
        context.nextStep();
        installing(ENGINE, spec).run(context);
    }
}
