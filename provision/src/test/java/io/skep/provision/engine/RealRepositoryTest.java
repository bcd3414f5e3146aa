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
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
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

/**
 * Tests installing an engine from a replica of Docker's repository on a second host. The repository is rejected while
 * anything is wrong with it. Then the engine is migrated to it and upgraded. The host's owner lists the repository too,
 * with a key file of their own.
 */
@Tag("slow")
@Tag("engines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealRepositoryTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final String LIST_LEFTOVERS =
            "ls -d /etc/apt/sources.list.d/skep-docker.sources /etc/apt/keyrings/skep-docker.gpg /etc/apt/skep-*"
                    + " /etc/docker/daemon.json /var/lib/skep/engine-before 2> /dev/null || true;"
                    + " dpkg-query -W -f '${Package} ${db:Status-Status}\\n' docker-ce docker-ce-cli containerd.io 2> /dev/null || true";

    private static final String OWNERS_FILE = "/etc/apt/sources.list.d/docker.list";

    @TempDir
    static Path directory;

    private static LabHost repository;
    private static LabHost host;
    private static SshConnections connections;
    private static FakeHostContext context;
    private static String fingerprint = "";

    @BeforeAll
    static void start() throws Exception {
        repository = LabHost.start("repository", directory);
        fingerprint = repository.exec(readScript("docker-repository.sh"));
        host = LabHost.start("engine", directory);
        host.exec("mkdir -p /etc/apt/keyrings; /usr/lib/apt/apt-helper -o APT::Sandbox::User=root download-file "
                + url() + "/gpg /etc/apt/keyrings/docker.asc; echo '" + ownersEntry()
                + "' >> /etc/apt/sources.list; apt-get -qq update");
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
        repository.close();
    }

    @Test
    @Order(1)
    void rejects_a_key_with_a_different_fingerprint() throws Exception {
        String wrongFingerprint = "0".repeat(40);

        assertThatThrownBy(() -> install(spec("20.10", wrongFingerprint)))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "real: Docker Engine is not available", "is not trusted", fingerprint, wrongFingerprint);

        assertThat(host.exec(LIST_LEFTOVERS)).isEmpty();
    }

    @Test
    @Order(2)
    void rejects_an_index_signed_by_another_key_and_restores_apt_sources() throws Exception {
        repository.exec("/srv/make/sign stranger@example.org");

        assertThatThrownBy(() -> install(spec("20.10", fingerprint)))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("is not signed", "was refused, and apt's sources are as they were");

        assertThat(host.exec(LIST_LEFTOVERS)).isEmpty();
    }

    @Test
    @Order(3)
    void rejects_an_expired_index() throws Exception {
        repository.exec("/srv/make/sign docker@example.org \"Valid-Until: $(date -Rud '2 days ago')\"");

        assertThatThrownBy(() -> install(spec("20.10", fingerprint)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("is expired");

        assertThat(host.exec(LIST_LEFTOVERS)).isEmpty();
    }

    @Test
    @Order(4)
    void tampered_package_leaves_the_existing_engine_unchanged() throws Exception {
        install(Entries.of(Map.of("version", Values.text("20.10"))));
        SmallArchive.write(directory.resolve("small.tar"), "small:1", "one");
        new PreloadImages(ENGINE, Entries.of(Map.of("preload", Values.texts(List.of("small.tar"))))).run(context);
        host.exec("docker create --name kept small:1 /x");
        repository.exec(
                "/srv/make/sign docker@example.org; cd /srv/www/docker/dists/bookworm/pool;"
                        + " cp docker-ce_5_20*.deb /srv/make/whole; printf X | dd conv=notrunc bs=1 seek=5000000 of=$(ls docker-ce_5_20*.deb)");

        assertThatThrownBy(() -> install(spec("20.10", fingerprint)))
                .hasMessageContaining("real: Docker Engine could not be installed: ")
                .hasMessageContaining("Hash Sum mismatch");

        assertThat(host.exec("docker version -f '{{.Server.Version}}'; docker ps -a --format '{{.Names}}'"))
                .startsWith("20.10.")
                .endsWith("kept");
        assertThat(host.exec("apt-mark showhold")).contains("docker.io").doesNotContain("docker-ce");
        repository.exec("cp /srv/make/whole $(ls /srv/www/docker/dists/bookworm/pool/docker-ce_5_20*.deb)");
    }

    @Test
    @Order(5)
    void docker_packages_replace_distribution_packages_and_keep_containers() throws Exception {
        Entries spec = spec("20.10", fingerprint);
        assertThat(refresh(spec).values().get("source")).isEqualTo(Values.text("distribution"));
        host.exec("/usr/lib/apt/apt-helper -o APT::Sandbox::User=root download-file "
                + url().replace("/docker", "/compose-v2.deb") + " /srv/compose.deb && dpkg -i /srv/compose.deb");

        install(spec);

        assertThat(host.exec("docker compose version")).contains("docker-compose-plugin");
        assertThat(host.exec("docker ps -a --format '{{.Names}}'")).isEqualTo("kept");
        assertThat(host.exec("apt-mark showhold")).isEqualTo("containerd.io\ndocker-ce\ndocker-ce-cli");
        assertThat(host.exec("dpkg-query -W -f '${db:Status-Status}' docker.io"))
                .isNotEqualTo("installed");
        assertThat(refresh(spec).values()).isEqualTo(spec);
        assertThat(host.exec("apt-get -qq update --error-on=any 2>&1; cat /etc/apt/sources.list"))
                .endsWith(ownersEntry())
                .doesNotContain("W: ");
    }

    @Test
    @Order(6)
    void upgrades_within_a_range_and_downgrades_again() throws Exception {
        disableOwnersEntryAsEarlierReleasesDid();

        install(spec("~> 26.0", fingerprint));
        assertOwnersEntryWorks();
        assertThat(host.exec("docker version -f '{{.Server.Version}}'")).startsWith("26.1.");

        install(spec("20.10", fingerprint));
        assertThat(host.exec("docker version -f '{{.Server.Version}}'")).startsWith("20.10.");
        assertThat(host.exec("docker ps -a --format '{{.Names}}'")).isEqualTo("kept");
    }

    @Test
    @Order(7)
    void switches_back_to_distribution_packages_when_configured() throws Exception {
        disableOwnersEntryAsEarlierReleasesDid();

        install(Entries.of(Map.of("version", Values.text("20.10"), "source", Values.text("distribution"))));

        assertOwnersEntryWorks();
        assertThat(host.exec("docker compose version")).contains("docker-compose-plugin");
        assertThat(host.exec("apt-mark showhold")).contains("docker.io").doesNotContain("docker-ce");
        assertThat(host.exec("docker ps -a --format '{{.Names}}'")).isEqualTo("kept");
    }

    @Test
    @Order(8)
    void does_not_uninstall_an_engine_from_a_different_source() throws Exception {
        context.nextStep();
        new UninstallEngine(ENGINE, spec("20.10", fingerprint)).run(context);

        assertThat(context.progressLines().getLast()).startsWith("warning: the engine on real was not uninstalled");
        assertThat(host.exec("docker ps -a --format '{{.Names}}'")).isEqualTo("kept");
    }

    @Test
    @Order(9)
    void names_a_missing_docker_command_instead_of_taking_the_engine_for_dead() throws Exception {
        host.exec("mv /usr/bin/docker /srv/docker");

        Observed observed = new EngineType()
                .read(context, new RefreshTarget(ENGINE, Optional.of(Entries.NONE), Optional.empty(), Entries.NONE));

        host.exec("mv /srv/docker /usr/bin/docker");
        assertThat(observed).isInstanceOf(Observed.Unreachable.class).asString().contains("docker-cli");
    }

    @Test
    @Order(10)
    void uninstalling_gives_back_only_what_skep_disabled_and_names_the_owners_data_root() throws Exception {
        host.exec(
                "echo '{\"data-root\": \"/var/lib/docker/owner\"}' > /etc/docker/daemon.json; systemctl restart docker");
        disableOwnersEntryAsEarlierReleasesDid();
        host.exec("sleep 2; echo '" + ownersEntry() + "' > /etc/apt/sources.list.d/later.list.disabled");

        context.nextStep();
        new UnconfigureEngine(ENGINE, Entries.NONE).run(context);
        new UninstallEngine(ENGINE, Entries.NONE).run(context);

        assertOwnersEntryWorks();
        assertThat(host.exec("find /etc/apt -name 'skep-docker*' -o -name '*.disabled'"))
                .isEqualTo("/etc/apt/sources.list.d/later.list.disabled");
        assertThat(context.progressLines().getLast()).endsWith("remain in /var/lib/docker/owner");
    }

    /** Up to 0.6, skep's entry had the repository's URL, and the owner's file was renamed. */
    private static void disableOwnersEntryAsEarlierReleasesDid() {
        host.exec("""
                set -e
                sed -i '/docker.asc/d' /etc/apt/sources.list
                rm -f %1$s /etc/apt/skep-docker-url-*
                echo '%2$s' > %1$s.disabled
                sed '1,/^$/d; /^=/,$d' /etc/apt/keyrings/docker.asc | base64 -d > /etc/apt/keyrings/skep-docker.gpg
                printf 'Types: deb\\nURIs: %3$s\\nSuites: bookworm\\nComponents: stable\\nSigned-By: /etc/apt/keyrings/skep-docker.gpg\\n' \\
                  > /etc/apt/sources.list.d/skep-docker.sources
                """.formatted(OWNERS_FILE, ownersEntry(), url()));
    }

    private static void assertOwnersEntryWorks() {
        assertThat(host.exec("apt-cache policy 2>&1 > /dev/null; cat " + OWNERS_FILE))
                .isEqualTo(ownersEntry());
    }

    private static String ownersEntry() {
        return "deb [signed-by=/etc/apt/keyrings/docker.asc] " + url() + " bookworm stable";
    }

    private static String url() {
        return "http://" + repository.address() + "/docker";
    }

    private static Entries spec(String version, String expectedFingerprint) {
        return Specs.of(Entries.of(Map.of(
                "source",
                Values.text("docker"),
                "version",
                Values.text(version),
                "repository",
                Values.textEntries(Map.of("url", url(), "fingerprint", expectedFingerprint)))));
    }

    private static Observed.Present refresh(Entries spec) throws Exception {
        return (Observed.Present) new EngineType()
                .read(context, new RefreshTarget(ENGINE, Optional.of(spec), Optional.empty(), Entries.NONE));
    }

    private static void install(Entries spec) throws Exception {
        context.nextStep();
        installing(ENGINE, spec).run(context);
    }

    static String readScript(String name) throws Exception {
        try (InputStream stream = RealRepositoryTest.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(stream).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
