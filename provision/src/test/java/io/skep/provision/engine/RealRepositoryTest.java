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
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A repository as Docker's own, on one host, and an engine from it on another: refused as long as anything is wrong with it, then moved to and upgraded. */
@Tag("slow")
@Tag("engines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealRepositoryTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final String LEFT =
            "ls -d /etc/apt/sources.list.d/skep-docker.sources /etc/apt/keyrings/skep-docker.gpg"
                    + " /etc/docker/daemon.json /var/lib/skep/engine-before 2> /dev/null || true;"
                    + " dpkg-query -W -f '${Package} ${db:Status-Status}\\n' docker-ce docker-ce-cli containerd.io 2> /dev/null || true";

    @TempDir
    static Path folder;

    private static LabHost repository;
    private static LabHost host;
    private static SshConnections connections;
    private static FakeHostContext world;
    private static String fingerprint = "";

    @BeforeAll
    static void start() throws Exception {
        repository = LabHost.start("repository", folder);
        fingerprint = repository.inside(script("docker-repository.sh"));
        host = LabHost.start("engine", folder);
        Path key = host.allowedKey("key", "-t", "ed25519");
        connections = new SshConnections(Optional.empty());
        Connection connection = connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30));
        world = new FakeHostContext(folder).host("real", connection);
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
        repository.close();
    }

    @Test
    @Order(1)
    void a_key_with_another_fingerprint_is_never_trusted() throws Exception {
        String other = "0".repeat(40);

        assertThatThrownBy(() -> install(spec("20.10", other)))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("real: there is no Docker Engine", "is not trusted", fingerprint, other);

        assertThat(host.inside(LEFT)).isEmpty();
    }

    @Test
    @Order(2)
    void lists_signed_by_another_key_are_refused_and_apts_sources_are_as_before() throws Exception {
        repository.inside("/srv/make/sign stranger@example.org");

        assertThatThrownBy(() -> install(spec("20.10", fingerprint)))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("is not signed", "was refused, and apt's sources are as they were");

        assertThat(host.inside(LEFT)).isEmpty();
    }

    @Test
    @Order(3)
    void lists_that_have_expired_are_refused() throws Exception {
        repository.inside("/srv/make/sign docker@example.org \"Valid-Until: $(date -Rud '2 days ago')\"");

        assertThatThrownBy(() -> install(spec("20.10", fingerprint)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("is expired");

        assertThat(host.inside(LEFT)).isEmpty();
    }

    @Test
    @Order(4)
    void a_tampered_package_leaves_the_engine_that_is_there_as_it_is() throws Exception {
        install(Entries.of(Map.of("version", Values.text("20.10"))));
        SmallArchive.write(folder.resolve("small.tar"), "small:1", "one");
        new PreloadImages(ENGINE, Entries.of(Map.of("preload", Values.texts(List.of("small.tar"))))).run(world);
        host.inside("docker create --name kept small:1 /x");
        repository.inside(
                "/srv/make/sign docker@example.org; cd /srv/www/docker/dists/bookworm/pool;"
                        + " cp docker-ce_5_20*.deb /srv/make/whole; printf X | dd conv=notrunc bs=1 seek=5000000 of=$(ls docker-ce_5_20*.deb)");

        assertThatThrownBy(() -> install(spec("20.10", fingerprint)))
                .hasMessageContaining("real: Docker Engine could not be installed: ")
                .hasMessageContaining("Hash Sum mismatch");

        assertThat(host.inside("docker version -f '{{.Server.Version}}'; docker ps -a --format '{{.Names}}'"))
                .startsWith("20.10.")
                .endsWith("kept");
        assertThat(host.inside("apt-mark showhold")).contains("docker.io").doesNotContain("docker-ce");
        repository.inside("cp /srv/make/whole $(ls /srv/www/docker/dists/bookworm/pool/docker-ce_5_20*.deb)");
    }

    @Test
    @Order(5)
    void dockers_packages_take_the_place_of_the_distributions_and_containers_stay() throws Exception {
        Entries spec = spec("20.10", fingerprint);
        assertThat(present(spec).values().get("source")).isEqualTo(Values.text("distribution"));

        install(spec);

        assertThat(host.inside("docker ps -a --format '{{.Names}}'")).isEqualTo("kept");
        assertThat(host.inside("apt-mark showhold")).isEqualTo("containerd.io\ndocker-ce\ndocker-ce-cli");
        assertThat(host.inside("dpkg-query -W -f '${db:Status-Status}' docker.io"))
                .isNotEqualTo("installed");
        assertThat(present(spec).values()).isEqualTo(spec);
    }

    @Test
    @Order(6)
    void the_engine_is_upgraded_within_a_range_and_taken_down_again() throws Exception {
        install(spec("~> 26.0", fingerprint));
        assertThat(host.inside("docker version -f '{{.Server.Version}}'")).startsWith("26.1.");

        install(spec("20.10", fingerprint));
        assertThat(host.inside("docker version -f '{{.Server.Version}}'")).startsWith("20.10.");
        assertThat(host.inside("docker ps -a --format '{{.Names}}'")).isEqualTo("kept");
    }

    @Test
    @Order(7)
    void the_distributions_packages_come_back_where_they_are_asked_for() throws Exception {
        install(Entries.of(Map.of("version", Values.text("20.10"), "source", Values.text("distribution"))));

        assertThat(host.inside("apt-mark showhold")).contains("docker.io").doesNotContain("docker-ce");
        assertThat(host.inside("docker ps -a --format '{{.Names}}'")).isEqualTo("kept");
    }

    @Test
    @Order(8)
    void an_engine_of_another_source_than_its_block_says_is_not_uninstalled() throws Exception {
        world.nextAct();
        new UninstallEngine(ENGINE, spec("20.10", fingerprint)).run(world);

        assertThat(world.said().getLast()).startsWith("warning: the engine of real stays");
        assertThat(host.inside("docker ps -a --format '{{.Names}}'")).isEqualTo("kept");
    }

    private static Entries spec(String version, String pinned) {
        return Specs.of(Entries.of(Map.of(
                "source",
                Values.text("docker"),
                "version",
                Values.text(version),
                "repository",
                Values.textEntries(
                        Map.of("url", "http://" + repository.address() + "/docker", "fingerprint", pinned)))));
    }

    private static Observed.Present present(Entries spec) throws Exception {
        return (Observed.Present)
                new EngineType().look(world, new RefreshTarget(ENGINE, Optional.of(spec), Optional.empty(), Entries.NONE));
    }

    private static void install(Entries spec) throws Exception {
        world.nextAct();
        new InstallEngine(ENGINE, spec).run(world);
    }

    static String script(String name) throws Exception {
        try (InputStream stream = RealRepositoryTest.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(stream).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
