package io.skep.provision.engine.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.Hosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.log.DebugLog;
import io.skep.plans.readings.RememberingHosts;
import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.SmallArchive;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.fake.FixedConnectionHosts;
import io.skep.provision.lab.LabHost;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the life cycle of one engine on a real host: create, update, break, repair and unconfigure. The tests run in
 * order.
 */
@Tag("slow")
@Tag("engines")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RealEngineTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final EngineType TYPE = new EngineType();

    @TempDir
    static Path directory;

    private static LabHost host;
    private static SshConnections connections;
    private static FakeHostContext context;
    private static Entries stored = Entries.NONE;

    private static Entries body() {
        return Entries.of(Map.of(
                "version", Values.text("20.10"),
                "storage_driver", Values.text("overlay2"),
                "data_root", Values.text("/opt/docker"),
                "labels", Values.textEntries(Map.of("size", "small", "role", "manager")),
                "log_driver", Values.text("json-file"),
                "log_opts", Values.textEntries(Map.of("max-size", "10m")),
                "environment", Values.textEntries(Map.of("CANARY", "50% \"quoted\"")),
                "proxy", Entries.of(Map.of("no_proxy", Values.texts(List.of("localhost")))),
                "preload", Values.texts(List.of("small.tar"))));
    }

    @BeforeAll
    static void start() throws Exception {
        host = LabHost.start("engine", directory);
        Path key = host.newAuthorizedKey("key", "-t", "ed25519");
        connections = TestConnections.open(Optional.empty());
        Connection connection =
                connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {});
        context = new FakeHostContext(directory).withHost("real", connection);
        SmallArchive.write(directory.resolve("small.tar"), "small:1", "one");
    }

    @AfterAll
    static void stop() {
        connections.close();
        host.close();
    }

    @Test
    @Order(1)
    void installs_an_engine_that_has_its_settings_from_the_first_start() throws Exception {
        Entries spec = spec(body());
        assertThat(refresh(spec)).isInstanceOf(Observed.Absent.class);

        // The round trips are counted on the connection of an apply, which reads a host's facts once.
        Address address = ENGINE.host();
        Hosts apply = new RememberingHosts(new FixedConnectionHosts(context.connect(address)), context::now);
        FakeHostContext applying =
                new FakeHostContext(directory).withHost("real", apply.connect(address, Entries.NONE));
        List<DebugLog.Entry> calls = new CopyOnWriteArrayList<>();
        DebugLog.setSink(calls::add);
        try {
            for (Step step : TYPE.createSteps(new Change.Create(ENGINE, spec, false), new FakePlanContext())) {
                step.run(applying);
            }
        } finally {
            DebugLog.setSink(null);
        }
        stored = spec;

        assertThat(calls).filteredOn(call -> call.peer().equals("real")).hasSizeBetween(1, 16);
        assertThat(host.exec("journalctl -u docker.service | grep -c 'Starting docker.service'"))
                .isEqualTo("1");

        assertThat(host.exec("docker info -f '{{.Driver}} {{.DockerRootDir}} {{.LoggingDriver}}'"))
                .isEqualTo("overlay2 /opt/docker json-file");
        assertThat(host.exec("docker info -f '{{json .Labels}}'")).contains("\"size=small\"", "\"role=manager\"");
        assertThat(host.exec("ls /var/lib/docker")).isEmpty();
        assertThat(host.exec("tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ"))
                .contains("CANARY=50% \"quoted\"", "NO_PROXY=localhost");
        assertThat(host.exec("stat -c '%a' /etc/docker/daemon.json " + EngineFiles.DROP_IN))
                .isEqualTo("644\n600");
        assertThat(host.exec("apt-mark showhold")).contains("docker.io", "containerd", "runc");
        assertThat(host.exec("docker image ls --format '{{.Repository}}:{{.Tag}}'"))
                .isEqualTo("small:1");
        assertThat(host.exec("ls /var/lib/skep/archives")).isEmpty();
    }

    @Test
    @Order(2)
    void refresh_observes_the_configured_values() throws Exception {
        Observed.Present observed = refreshPresent(stored);

        assertThat(observed.values()).isEqualTo(stored);
        assertThat(Values.textOf(observed.outputs(), "api_version")).hasValue("1.41");
        assertThat(Values.textOf(observed.outputs(), "version"))
                .hasValueSatisfying(version -> assertThat(version).startsWith("20.10."));
        assertThat(observed.outputs().entries().keySet()).containsExactlyInAnyOrderElementsOf(TYPE.outputNames());
    }

    @Test
    @Order(3)
    void repeating_all_steps_changes_nothing() throws Exception {
        String before = host.exec("cat /etc/docker/daemon.json; pidof dockerd");

        run(TYPE.createSteps(new Change.Create(ENGINE, stored, true), new FakePlanContext()));

        assertThat(host.exec("cat /etc/docker/daemon.json; pidof dockerd")).isEqualTo(before);
    }

    @Test
    @Order(4)
    void reloads_labels_without_a_restart_and_keeps_unmanaged_ones() throws Exception {
        host.exec(
                "sed -i 's/\"labels\" *: *\\[/&\"foreign=yes\",/' /etc/docker/daemon.json && systemctl reload docker");
        String pid = host.exec("pidof dockerd");

        update(spec(body().with("labels", Values.textEntries(Map.of("size", "large")))));

        assertThat(host.exec("docker info -f '{{json .Labels}}'"))
                .contains("\"foreign=yes\"", "\"size=large\"")
                .doesNotContain("role");
        assertThat(host.exec("pidof dockerd")).isEqualTo(pid);
    }

    @Test
    @Order(5)
    void rolls_back_a_setting_that_the_engine_rejects() throws Exception {
        String file = host.exec("cat /etc/docker/daemon.json");
        Entries bad = spec(body().with("options", Entries.NONE.with("no-such-option", Values.bool(true))));

        assertThatThrownBy(() -> update(bad))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(
                        "real: Docker Engine does not work",
                        "no-such-option",
                        "previous settings were restored",
                        "is running with them");

        assertThat(host.exec("cat /etc/docker/daemon.json")).isEqualTo(file);
        assertThat(host.exec("systemctl is-active docker")).isEqualTo("active");
        assertThat(host.exec("ls -d " + EngineFiles.BACKUP_DIRECTORY + " 2>&1 || true"))
                .contains("No such file");
    }

    @Test
    @Order(6)
    void detects_and_starts_a_stopped_engine() throws Exception {
        host.exec("systemctl stop docker.socket docker.service");

        assertThat(refreshPresent(stored).values().get("running")).isEqualTo(Values.bool(false));
        assertThat(host.exec("systemctl is-active docker || true")).isEqualTo("inactive");
        update(stored);

        assertThat(refreshPresent(stored).values()).isEqualTo(stored);
    }

    @Test
    @Order(7)
    void a_rebuilt_archive_is_loaded_again() throws Exception {
        String id = SmallArchive.write(directory.resolve("small.tar"), "small:1", "two");
        assertThat(refreshPresent(stored).values().get("preload")).isEqualTo(Values.texts(List.of()));

        update(stored);

        assertThat(host.exec("docker image ls --no-trunc -q small:1")).isEqualTo(id);
    }

    @Test
    @Order(8)
    void rejects_an_unavailable_version_and_lists_the_available_ones() {
        Entries newer = spec(body().with("version", Values.text("99.1")));

        assertThatThrownBy(() -> update(newer))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("real: Docker Engine 99.1 is not available", "Available versions: 20.10.");
    }

    @Test
    @Order(9)
    void completes_an_interrupted_installation_first() throws Exception {
        String state = "dpkg-query -W -f '${db:Status-Status}' docker.io";
        host.exec("cd /root && apt-get -q download docker.io && dpkg --unpack docker.io_*.deb && rm docker.io_*.deb");
        assertThat(host.exec(state)).isEqualTo("unpacked");

        run(TYPE.createSteps(new Change.Create(ENGINE, stored, true), new FakePlanContext()));

        assertThat(host.exec(state)).isEqualTo("installed");
        assertThat(refreshPresent(stored).values()).isEqualTo(stored);
    }

    @Test
    @Order(10)
    void unconfigured_engine_keeps_running_with_only_its_storage_settings() throws Exception {
        run(List.of(new UnconfigureEngine(ENGINE, stored)));

        assertThat(host.exec("cat /etc/docker/daemon.json"))
                .contains("foreign=yes")
                .doesNotContain("log");
        assertThat(host.exec("ls " + EngineFiles.DROP_IN + " 2>&1 || true")).contains("No such file");
        assertThat(host.exec("apt-mark showhold")).isEmpty();
        assertThat(host.exec("docker info -f '{{.DockerRootDir}}'")).isEqualTo("/opt/docker");
    }

    private static Entries spec(Entries body) {
        return Specs.of(body);
    }

    private static void update(Entries desired) throws Exception {
        Entries before = refreshPresent(desired).values();
        TreeMap<String, Value> differing = new TreeMap<>(desired.entries());
        differing.entrySet().removeIf(entry -> before.get(entry.getKey()).equals(entry.getValue()));
        List<Difference> differences = differing.keySet().stream()
                .map(name -> new Difference(name, before.get(name), desired.get(name), false))
                .toList();
        assertThat(differences).isNotEmpty();
        run(TYPE.updateSteps(new Change.Update(ENGINE, before, desired, differences), new FakePlanContext()));
        stored = desired;
    }

    private static Observed refresh(Entries desired) throws Exception {
        return TYPE.read(
                context,
                new RefreshTarget(
                        ENGINE,
                        Optional.of(desired),
                        stored.entries().isEmpty() ? Optional.empty() : Optional.of(stored),
                        Entries.NONE));
    }

    private static Observed.Present refreshPresent(Entries desired) throws Exception {
        return (Observed.Present) refresh(desired);
    }

    private static void run(List<Step> steps) throws Exception {
        context.nextStep();
        for (Step step : steps) {
            step.run(context);
        }
    }
}
