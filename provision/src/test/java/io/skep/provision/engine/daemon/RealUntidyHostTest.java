package io.skep.provision.engine.daemon;

import static io.skep.provision.engine.EngineChanges.configuring;
import static io.skep.provision.engine.EngineChanges.installing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.check.DaemonValidation;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.engine.step.EnginePackages;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.lab.LocalCommands;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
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
    private static final String CUSTOMIZE_HOST = """
            mkdir -p /etc/docker /srv/site
            echo '{"max-concurrent-downloads": 2}' > /srv/site/daemon.json
            chown root:admin /srv/site/daemon.json
            chmod 640 /srv/site/daemon.json
            echo '{"defaultAction": "SCMP_ACT_ERRNO"}' > /srv/site/deny.json
            ln -s /srv/site/daemon.json /etc/docker/daemon.json
            echo 'DOCKER_OPTS="--label rack=r1 --log-opt max-file=2 --log-opt max-size=1m"' > /etc/default/docker
            """;
    private static final String DESCRIBE_DAEMON_JSON =
            "readlink /etc/docker/daemon.json; stat -c '%a %G' /srv/site/daemon.json";
    private static final String LIST_LEFTOVERS = "docker --context default ps -aq; docker --context default images -aq";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"bookworm", "trixie"})
    void checks_applies_and_rolls_back_settings_on_a_customized_host(String suite) throws Exception {
        String image = LocalCommands.run("bash", System.getProperty("skep.home") + "/bin/lab-image.sh", suite)
                .lines()
                .toList()
                .getLast();
        try (LabHost host = LabHost.start(image, "untidy", directory);
                SshConnections connections = TestConnections.open(Optional.empty())) {
            Path key = host.newAuthorizedKey("key", "-t", "ed25519");
            Connection connection =
                    connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {});
            FakeHostContext context = new FakeHostContext(directory).withHost("real", connection);
            host.exec(CUSTOMIZE_HOST);
            EngineHost engine = EngineHost.of(context, ENGINE);

            EnginePackages.prepareUpgrade(engine, engine.readStatus(), EngineSpec.NONE);
            assertThat(host.exec("ls /var/cache/apt/archives; command -v dockerd || echo absent"))
                    .contains("docker.io_")
                    .endsWith("absent");
            installing(ENGINE, Entries.NONE).run(context);
            host.exec("docker context create old --docker host=unix:///run/gone.sock && docker context use old");
            String pid = host.exec("pidof dockerd");

            assertThat(rejection(connection, "{\"mtu\": 1400, \"log-level\": \"warn\"}"))
                    .isEmpty();
            assertThat(rejection(connection, "{\"max-concurent-downloads\": 1}"))
                    .contains("max-concurent-downloads");
            assertThat(rejection(connection, "{\"mtu\": \"large\"}")).contains("cannot unmarshal");
            assertThat(rejection(connection, "{\"tlsverify\": true, \"tlscert\": \"" + TlsFiles.CERTIFICATE + "\"}"))
                    .as("a certificate that the plan has yet to write")
                    .isEmpty();
            assertThatThrownBy(() -> configure(context, "labels", Map.of("size", "small")))
                    .hasMessageContaining("the flag --label (/etc/default/docker)");
            assertThat(host.exec("pidof dockerd")).isEqualTo(pid);

            configure(context, "options", Map.of("default-shm-size", "32M"));
            assertThatThrownBy(() -> configure(context, "options", Map.of("seccomp-profile", "/srv/site/deny.json")))
                    .hasMessageContainingAll("cannot start a container", "is running with them");

            assertThat(host.exec(DESCRIBE_DAEMON_JSON)).isEqualTo("/srv/site/daemon.json\n640 admin");
            assertThat(host.exec("cat /srv/site/daemon.json"))
                    .contains("max-concurrent-downloads", "32M")
                    .doesNotContain("seccomp");
            assertThat(host.exec(LIST_LEFTOVERS)).isEmpty();

            host.exec("systemctl stop docker.socket docker.service; systemctl mask docker.service");
            assertThatThrownBy(() -> configure(context, "options", Map.of()))
                    .hasMessageContaining("masked: docker.service");
        }
    }

    private static String rejection(Connection host, String daemon) throws Exception {
        return DaemonValidation.findRejection(
                        host, JsonValues.parseObject(daemon).orElseThrow())
                .orElse("");
    }

    private static void configure(FakeHostContext context, String attribute, Map<String, String> values)
            throws Exception {
        configuring(ENGINE, Entries.NONE.with(attribute, Values.textEntries(values)), Entries.NONE)
                .run(context);
    }
}
