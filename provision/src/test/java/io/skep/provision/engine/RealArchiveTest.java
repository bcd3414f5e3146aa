package io.skep.provision.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
import java.nio.file.Files;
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

/** An engine from an archive of its programs on one real host, told in order. */
@Tag("slow")
@Tag("engines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealArchiveTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final String VERSION = "docker version -f '{{.Server.Version}}'";
    private static final String ALIVE = "docker run --rm --network none alive:1 /busybox echo alive";

    @TempDir
    static Path folder;

    private static LabHost host;
    private static SshConnections connections;
    private static FakeHostContext world;

    @BeforeAll
    static void start() throws Exception {
        host = LabHost.start("engine", folder);
        host.inside(RealRepositoryTest.script("docker-archives.sh"));
        Path key = host.allowedKey("key", "-t", "ed25519");
        connections = new SshConnections(Optional.empty());
        Connection connection = connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30));
        world = new FakeHostContext(folder).host("real", connection);
        Files.write(
                folder.resolve("old.tgz"), connection.download("/srv/old.tgz").orElseThrow());
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
    }

    @Test
    @Order(1)
    void an_archive_with_another_sum_leaves_nothing_on_the_host() throws Exception {
        assertThatThrownBy(() -> install(spec("file", "old.tgz", "0".repeat(64))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("real: old.tgz is not the file that is asked for");
        assertThatThrownBy(() -> install(spec("url", "file:///srv/new.tgz", "0".repeat(64))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("is not the file that is asked for", sum("new"));

        assertThat(host.inside(
                        "ls -A /usr/local/libexec/skep-docker /var/lib/skep/archives /etc/docker 2> /dev/null || true"))
                .doesNotContain("daemon.json", "tgz", "0000");
    }

    @Test
    @Order(2)
    void an_archive_of_this_machine_is_brought_to_the_host_and_containers_run() throws Exception {
        Entries spec = spec("file", "old.tgz", sum("old")).with("labels", Values.textEntries(Map.of("size", "small")));

        install(spec);

        assertThat(host.inside(VERSION)).startsWith("20.10.");
        assertThat(host.inside("docker info -f '{{json .Labels}}'; systemctl is-enabled docker.service docker.socket"))
                .isEqualTo("[\"size=small\"]\nenabled\nenabled");
        host.inside("docker import /srv/busybox.tar alive:1");
        assertThat(host.inside(ALIVE)).isEqualTo("alive");
        assertThat(present(spec).values()).isEqualTo(spec);
        assertThat(host.inside("ls -A /var/lib/skep/archives")).isEmpty();
    }

    @Test
    @Order(3)
    void another_archive_is_a_difference_and_takes_its_place() throws Exception {
        Entries spec = spec("url", "file:///srv/new.tgz", sum("new"));
        assertThat(Values.entriesOf(present(spec).values(), "archive").get("sha256"))
                .isEqualTo(Values.text("another"));

        install(spec);

        assertThat(host.inside(VERSION)).startsWith("26.1.");
        assertThat(host.inside(ALIVE)).isEqualTo("alive");
        assertThat(present(spec).values()).isEqualTo(spec);
    }

    @Test
    @Order(4)
    void uninstalling_twice_leaves_the_data_and_nothing_else() throws Exception {
        for (int times = 0; times < 2; times++) {
            world.nextAct();
            new UninstallEngine(ENGINE, spec("url", "file:///srv/new.tgz", sum("new"))).run(world);
        }

        assertThat(
                        host.inside(
                                "pidof dockerd; find /usr/bin /usr/local /etc/systemd -name '*docker*'; ls -d /var/lib/docker/image"))
                .isEqualTo("/var/lib/docker/image");
    }

    private static Entries spec(String way, String location, String sum) {
        return Specs.of(Entries.of(Map.of(
                "source",
                Values.text("archive"),
                "archive",
                Values.textEntries(Map.of(way, location, "sha256", sum)))));
    }

    private static String sum(String name) {
        return host.inside("sha256sum < /srv/" + name + ".tgz | cut -d ' ' -f 1");
    }

    private static Observed.Present present(Entries spec) throws Exception {
        return (Observed.Present)
                new EngineType().look(world, new RefreshTarget(ENGINE, Optional.of(spec), Optional.empty(), Entries.NONE));
    }

    private static void install(Entries spec) throws Exception {
        world.nextAct();
        new InstallEngine(ENGINE, spec).run(world);
    }
}
