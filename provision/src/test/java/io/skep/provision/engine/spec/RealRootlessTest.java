package io.skep.provision.engine.spec;

import static io.skep.provision.engine.EngineChanges.configuring;
import static io.skep.provision.engine.EngineChanges.installing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.step.ChangeEngineUser;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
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

/** Tests an engine that runs rootless on one real host, and then as root. The tests run in order. */
@Tag("slow")
@Tag("engines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealRootlessTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final String LIST_DOCKERD_USERS = "for pid in $(pidof dockerd); do stat -c %U /proc/$pid; done";

    private static final Entries ROOTLESS_SPEC = Specs.of(Entries.of(Map.of(
            "rootless", Values.text("ann"),
            "data_root", Values.text("/opt/ann"),
            "labels", Values.textEntries(Map.of("size", "small")),
            "environment", Values.textEntries(Map.of("CANARY", "one")))));

    @TempDir
    static Path directory;

    private static LabHost host;
    private static SshConnections connections;
    private static FakeHostContext context;

    @BeforeAll
    static void start() throws Exception {
        host = LabHost.start("engine", directory);
        host.exec("useradd -m -K SUB_UID_COUNT=0 -K SUB_GID_COUNT=0 ann");
        connections = TestConnections.open(Optional.empty());
        Connection connection = connections.connect(
                "real",
                host.endpoint("admin", host.newAuthorizedKey("key", "-t", "ed25519")),
                Duration.ofSeconds(30),
                _ -> {});
        context = new FakeHostContext(directory).withHost("real", connection);
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
    }

    @Test
    @Order(1)
    void reports_all_missing_prerequisites_at_once() {
        assertThatThrownBy(() -> apply(ROOTLESS_SPEC))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "real: Docker Engine cannot run as ann", "systemd-logind is missing or masked", "/dev/net/tun");
        assertThatThrownBy(() -> apply(ROOTLESS_SPEC.with("rootless", Values.text("eve"))))
                .hasMessageContaining("there is no user eve");

        assertThat(host.exec("command -v dockerd rootlesskit; ls -A /etc/docker 2> /dev/null || true"))
                .isEmpty();
    }

    @Test
    @Order(2)
    void runs_as_the_user_from_the_first_start_and_runs_containers() throws Exception {
        host.exec(
                "systemctl unmask systemd-logind.service && echo 'c /dev/net/tun 0666 - - - 10:200' > /etc/tmpfiles.d/tun.conf"
                        + " && mkdir -p /dev/net && systemd-tmpfiles --create /etc/tmpfiles.d/tun.conf");

        apply(ROOTLESS_SPEC);

        assertThat(host.exec(LIST_DOCKERD_USERS)).isEqualTo("ann");
        assertThat(host.exec("ls -A /var/lib/docker"))
                .as("files written by root's engine")
                .isEmpty();
        assertThat(host.exec("docker info -f '{{.DockerRootDir}} {{.Labels}} {{.SecurityOptions}}'"))
                .startsWith("/opt/ann [size=small]")
                .contains("name=rootless");
        assertThat(host.exec("tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ")).contains("CANARY=one");
        host.exec("tar -C / -ch usr/bin/cat lib64 $(ldd /usr/bin/cat | grep -o '/lib/[^ ]*') | docker import - cat:1");
        assertThat(host.exec("runuser -u ann -- docker run --name kept cat:1 cat /proc/self/uid_map"))
                .matches("0 +" + host.exec("id -u ann") + " +1\\s+1 +\\d+ +65536");
        assertThat(observedValues(ROOTLESS_SPEC)).isEqualTo(ROOTLESS_SPEC);
    }

    @Test
    @Order(3)
    void reloads_labels_without_a_restart_and_rolls_back_invalid_settings() throws Exception {
        String pid = host.exec("pidof dockerd");
        Entries large = ROOTLESS_SPEC.with("labels", Values.textEntries(Map.of("size", "large")));

        apply(large);

        assertThat(host.exec("docker info -f '{{.Labels}}'; pidof dockerd")).isEqualTo("[size=large]\n" + pid);
        assertThatThrownBy(() -> apply(large.with("options", Values.textEntries(Map.of("none-such", "x")))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "none-such", "The previous settings were restored, and the engine is running with them");
        assertThat(observedValues(large)).isEqualTo(large);
    }

    @Test
    @Order(4)
    void switches_to_root_only_without_containers_and_without_the_users_data_root() throws Exception {
        Entries rootSpec = Specs.of(Entries.NONE);
        assertThatThrownBy(() -> apply(rootSpec.with("data_root", ROOTLESS_SPEC.get("data_root"))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("it has containers", "its data_root /opt/ann belongs to ann");
        host.exec("docker rm kept");

        apply(rootSpec);

        assertThat(host.exec(LIST_DOCKERD_USERS)).isEqualTo("root");
        assertThat(host.exec("docker info -f '{{.DockerRootDir}}'")).isEqualTo("/var/lib/docker");
        String skepFiles = host.exec(
                "find /etc /home -name 'skep-*' -o -path '/home/*' ! -type d -a \\( -path '*/systemd/*' -o -type l \\)");
        assertThat(skepFiles.lines())
                .as("only the files that every engine has that runs as root")
                .containsExactlyInAnyOrder(
                        "/etc/systemd/system/docker.service.d/skep-forwarding.conf", "/etc/docker/skep-forwarding.sh");
        assertThat(observedValues(rootSpec)).isEqualTo(rootSpec);
    }

    @Test
    @Order(5)
    void switching_back_to_the_user_restores_the_images() throws Exception {
        apply(ROOTLESS_SPEC);

        assertThat(host.exec(LIST_DOCKERD_USERS)).isEqualTo("ann");
        assertThat(host.exec("docker image ls --format '{{.Repository}}'")).isEqualTo("cat");
    }

    @Test
    @Order(6)
    void only_the_rootless_engine_runs_after_a_reboot() {
        host.reboot();

        host.exec(
                "for try in $(seq 240); do docker ps 2> /dev/null && exit; sleep 0.5; done; journalctl -n 40; exit 1");
        assertThat(host.exec(LIST_DOCKERD_USERS)).isEqualTo("ann");
    }

    private static Entries observedValues(Entries spec) throws Exception {
        RefreshTarget target = new RefreshTarget(ENGINE, Optional.of(spec), Optional.empty(), Entries.NONE);
        return ((Observed.Present) new EngineType().read(context, target)).values();
    }

    private static void apply(Entries spec) throws Exception {
        for (Step step : List.of(
                new ChangeEngineUser(ENGINE, spec),
                installing(ENGINE, spec),
                configuring(ENGINE, spec, EngineSpec.removedSettings(ROOTLESS_SPEC, spec)))) {
            context.nextStep();
            step.run(context);
        }
    }
}
