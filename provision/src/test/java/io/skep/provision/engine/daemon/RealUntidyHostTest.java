package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.lab.Local;
import io.skep.provision.ssh.SshConnections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks' scripts against a real dockerd, with and without {@code --validate}, on a host that its owner has customized. */
@Tag("slow")
@Tag("engines")
class RealUntidyHostTest {
    private static final Address ENGINE = Address.of("engine", "real");
    private static final String OWNER = """
            mkdir -p /etc/docker /srv/site
            echo '{"max-concurrent-downloads": 2}' > /srv/site/daemon.json
            chown root:admin /srv/site/daemon.json
            chmod 640 /srv/site/daemon.json
            echo '{"defaultAction": "SCMP_ACT_ERRNO"}' > /srv/site/deny.json
            ln -s /srv/site/daemon.json /etc/docker/daemon.json
            echo 'DOCKER_OPTS="--label rack=r1 --log-opt max-file=2 --log-opt max-size=1m"' > /etc/default/docker
            """;
    private static final String FILE = "readlink /etc/docker/daemon.json; stat -c '%a %G' /srv/site/daemon.json";
    private static final String LEFTOVERS = "docker --context default ps -aq; docker --context default images -aq";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"bookworm", "trixie"})
    void settings_are_checked_applied_and_rolled_back_around_what_the_owner_set_up(String suite) throws Exception {
        String image = Local.run("bash", System.getProperty("skep.home") + "/bin/lab-image.sh", suite)
                .lines()
                .toList()
                .getLast();
        try (LabHost host = LabHost.start(image, "untidy", folder);
                SshConnections connections = new SshConnections(Optional.empty())) {
            Path key = host.allowedKey("key", "-t", "ed25519");
            Connection connection = connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30));
            FakeHostContext world = new FakeHostContext(folder).host("real", connection);
            host.inside(OWNER);
            EngineHost engine = EngineHost.of(world, ENGINE);

            InstallEngine.stage(engine, engine.status(), Entries.NONE);
            assertThat(host.inside("ls /var/cache/apt/archives; command -v dockerd || echo absent"))
                    .contains("docker.io_")
                    .endsWith("absent");
            new InstallEngine(ENGINE, Entries.NONE).run(world);
            host.inside("docker context create old --docker host=unix:///run/gone.sock && docker context use old");
            String process = host.inside("pidof dockerd");

            assertThat(rejection(connection, "{\"mtu\": 1400, \"log-level\": \"warn\"}"))
                    .isEmpty();
            assertThat(rejection(connection, "{\"max-concurent-downloads\": 1}"))
                    .contains("max-concurent-downloads");
            assertThat(rejection(connection, "{\"mtu\": \"large\"}")).contains("cannot unmarshal");
            assertThatThrownBy(() -> configure(world, "labels", Map.of("size", "small")))
                    .hasMessageContaining("the flag --label (/etc/default/docker)");
            assertThat(host.inside("pidof dockerd")).isEqualTo(process);

            configure(world, "options", Map.of("default-shm-size", "32M"));
            assertThatThrownBy(() -> configure(world, "options", Map.of("seccomp-profile", "/srv/site/deny.json")))
                    .hasMessageContainingAll("starts no container", "runs with them");

            assertThat(host.inside(FILE)).isEqualTo("/srv/site/daemon.json\n640 admin");
            assertThat(host.inside("cat /srv/site/daemon.json"))
                    .contains("max-concurrent-downloads", "32M")
                    .doesNotContain("seccomp");
            assertThat(host.inside(LEFTOVERS)).isEmpty();

            host.inside("systemctl stop docker.socket docker.service; systemctl mask docker.service");
            assertThatThrownBy(() -> configure(world, "options", Map.of()))
                    .hasMessageContaining("masked: docker.service");
        }
    }

    private static String rejection(Connection host, String daemon) throws Exception {
        return DaemonValidation.rejection(host, JsonValues.object(daemon).orElseThrow())
                .orElse("");
    }

    private static void configure(FakeHostContext world, String attribute, Map<String, String> values) throws Exception {
        new ConfigureEngine(ENGINE, Entries.NONE.with(attribute, Values.textEntries(values)), Entries.NONE).run(world);
    }
}
