package io.skep.provision.engine.spec;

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
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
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

/** An engine that runs as a user on one real host, and then as root, told in order. */
@Tag("slow")
@Tag("engines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealRootlessTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final String ENGINES = "for pid in $(pidof dockerd); do stat -c %U /proc/$pid; done";

    private static final Entries ANNS = Specs.of(Entries.of(Map.of(
            "rootless", Values.text("ann"),
            "data_root", Values.text("/opt/ann"),
            "labels", Values.textEntries(Map.of("size", "small")),
            "environment", Values.textEntries(Map.of("CANARY", "one")))));

    @TempDir
    static Path folder;

    private static LabHost host;
    private static SshConnections connections;
    private static FakeHostContext world;

    @BeforeAll
    static void start() throws Exception {
        host = LabHost.start("engine", folder);
        host.inside("useradd -m -K SUB_UID_COUNT=0 -K SUB_GID_COUNT=0 ann");
        connections = new SshConnections(Optional.empty());
        Connection connection = connections.connect(
                "real", host.endpoint("admin", host.allowedKey("key", "-t", "ed25519")), Duration.ofSeconds(30));
        world = new FakeHostContext(folder).host("real", connection);
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
    }

    @Test
    @Order(1)
    void all_that_a_host_lacks_for_it_is_told_at_once() {
        assertThatThrownBy(() -> apply(ANNS))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "real: Docker Engine cannot run as ann", "systemd-logind is missing or masked", "/dev/net/tun");
        assertThatThrownBy(() -> apply(ANNS.with("rootless", Values.text("eve"))))
                .hasMessageContaining("there is no user eve");

        assertThat(host.inside("command -v dockerd rootlesskit; ls -A /etc/docker 2> /dev/null || true"))
                .isEmpty();
    }

    @Test
    @Order(2)
    void the_engine_is_the_users_from_the_beginning_and_containers_run() throws Exception {
        host.inside(
                "systemctl unmask systemd-logind.service && echo 'c /dev/net/tun 0666 - - - 10:200' > /etc/tmpfiles.d/tun.conf"
                        + " && mkdir -p /dev/net && systemd-tmpfiles --create /etc/tmpfiles.d/tun.conf");

        apply(ANNS);

        assertThat(host.inside(ENGINES)).isEqualTo("ann");
        assertThat(host.inside("ls -A /var/lib/docker"))
                .as("what root's engine wrote")
                .isEmpty();
        assertThat(host.inside("docker info -f '{{.DockerRootDir}} {{.Labels}} {{.SecurityOptions}}'"))
                .startsWith("/opt/ann [size=small]")
                .contains("name=rootless");
        assertThat(host.inside("tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ"))
                .contains("CANARY=one");
        host.inside(
                "tar -C / -ch usr/bin/cat lib64 $(ldd /usr/bin/cat | grep -o '/lib/[^ ]*') | docker import - cat:1");
        assertThat(host.inside("runuser -u ann -- docker run --name kept cat:1 cat /proc/self/uid_map"))
                .matches("0 +" + host.inside("id -u ann") + " +1\\s+1 +\\d+ +65536");
        assertThat(seen(ANNS)).isEqualTo(ANNS);
    }

    @Test
    @Order(3)
    void a_label_is_changed_without_a_restart_and_wrong_settings_are_taken_back() throws Exception {
        String process = host.inside("pidof dockerd");
        Entries large = ANNS.with("labels", Values.textEntries(Map.of("size", "large")));

        apply(large);

        assertThat(host.inside("docker info -f '{{.Labels}}'; pidof dockerd")).isEqualTo("[size=large]\n" + process);
        assertThatThrownBy(() -> apply(large.with("options", Values.textEntries(Map.of("none-such", "x")))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("none-such", "The old ones were put back and the engine runs with them");
        assertThat(seen(large)).isEqualTo(large);
    }

    @Test
    @Order(4)
    void it_becomes_roots_only_without_containers_and_without_the_users_data() throws Exception {
        Entries roots = Specs.of(Entries.NONE);
        assertThatThrownBy(() -> apply(roots.with("data_root", ANNS.get("data_root"))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("it has containers", "its data_root /opt/ann belongs to ann");
        host.inside("docker rm kept");

        apply(roots);

        assertThat(host.inside(ENGINES)).isEqualTo("root");
        assertThat(host.inside("docker info -f '{{.DockerRootDir}}'")).isEqualTo("/var/lib/docker");
        assertThat(
                        host.inside(
                                "find /etc /home -name 'skep-*' -o -path '/home/*' ! -type d -a \\( -path '*/systemd/*' -o -type l \\)"))
                .isEmpty();
        assertThat(seen(roots)).isEqualTo(roots);
    }

    @Test
    @Order(5)
    void the_user_finds_the_images_again() throws Exception {
        apply(ANNS);

        assertThat(host.inside(ENGINES)).isEqualTo("ann");
        assertThat(host.inside("docker image ls --format '{{.Repository}}'")).isEqualTo("cat");
    }

    @Test
    @Order(6)
    void after_a_reboot_the_users_engine_runs_and_roots_does_not() {
        host.reboot();

        host.inside(
                "for try in $(seq 240); do docker ps 2> /dev/null && exit; sleep 0.5; done; journalctl -n 40; exit 1");
        assertThat(host.inside(ENGINES)).isEqualTo("ann");
    }

    private static Entries seen(Entries spec) throws Exception {
        RefreshTarget target = new RefreshTarget(ENGINE, Optional.of(spec), Optional.empty(), Entries.NONE);
        return ((Observed.Present) new EngineType().look(world, target)).values();
    }

    private static void apply(Entries spec) throws Exception {
        for (Step step : List.of(
                new ChangeEngineUser(ENGINE, spec),
                new InstallEngine(ENGINE, spec),
                new ConfigureEngine(ENGINE, spec, EngineSpec.dropped(ANNS, spec)))) {
            world.nextAct();
            step.run(world);
        }
    }
}
