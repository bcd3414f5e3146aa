package io.skep.drivers.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Runs the driver contract and lab-specific tests against an in-memory engine. */
class LabDriverTest extends PoweredContract {

    private static final Map<String, Value> OWN_KERNEL =
            Map.of("system", Values.text("debian:trixie"), "kernel", Values.text("own"));

    private final FakeDocker docker = new FakeDocker();

    @Override
    protected Driver driver() {
        return new LabDriver(docker, _ -> (_, _) -> {}, LocalMachine.current());
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return new LabDriver(new CrashingDocker(docker, mutations), _ -> (_, _) -> {}, LocalMachine.current());
    }

    @Override
    protected int objects() {
        return docker.containers.size() + docker.networks.size();
    }

    @Override
    protected Object foreign(HostTag tag) {
        docker.add(HostLabels.localName(tag), Map.of("made-by", "hand"));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return docker.containers.values().stream()
                .filter(each -> each.name.equals(HostLabels.localName(tag)))
                .map(Object::toString)
                .toList();
    }

    private Found create(String name, Map<String, ? extends Value> settings) throws Exception {
        return driver().create(sites().site(settings), sites().tag(name));
    }

    @Test
    void creates_a_host_with_commands_in_order_and_no_private_key_in_any_of_them() throws Exception {
        create("alpha", Map.of());
        List<String> mutatingCommands = docker.commandLines.stream()
                .filter(line -> line.matches("docker (network create|create|cp|start|rm).*"))
                .map(line -> line.replaceFirst("(create) --.*", "$1"))
                .toList();
        assertThat(mutatingCommands)
                .containsExactly("docker network create", "docker create", "docker cp - c2:/", "docker start c2");
        assertThat(String.join("\n", docker.commandLines)).doesNotContain("PRIVATE");
        assertThat(docker.container("c2").extractedBytes).isGreaterThan(2048);
    }

    @Test
    void creating_or_starting_a_host_fails_unless_its_ssh_server_answers() throws Exception {
        LabDriver silent = new LabDriver(
                docker,
                _ -> (host, endpoint) -> {
                    throw new RemoteException(host + " is silent on port " + endpoint.port(), true);
                },
                LocalMachine.current());

        assertThatThrownBy(() -> silent.create(sites().site(Map.of()), sites().tag("alpha")))
                .hasMessage("alpha is silent on port 22");
        silent.setPower(sites().site(Map.of()), sites().tag("alpha"), Power.OFF);
        assertThatThrownBy(() -> silent.setPower(sites().site(Map.of()), sites().tag("alpha"), Power.ON))
                .hasMessage("alpha is silent on port 22");
    }

    @Test
    void builds_the_engine_image_once_from_the_base_image() throws Exception {
        Found host = create("alpha", Map.of("with_engine", Values.bool(true)));
        create("beta", Map.of("with_engine", Values.bool(true)));
        create("gamma", Map.of("with_engine", Values.bool(false)));

        String image = docker.images.stream()
                .filter(name -> name.contains("-engine-"))
                .findAny()
                .orElseThrow();
        assertThat(image).matches(HostImage.name("bookworm", LabKernel.SHARED) + "-engine-[0-9a-f]{4}");
        assertThat(docker.commandLines)
                .filteredOn(line -> line.startsWith("docker build"))
                .containsExactly("docker build --quiet --force-rm --network none --tag " + image + " -");
        assertThat(docker.commandLines)
                .filteredOn(line -> line.startsWith("docker create"))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith(image),
                        line -> assertThat(line).endsWith(image),
                        line -> assertThat(line).endsWith(HostImage.name("bookworm", LabKernel.SHARED)));
        assertThat(Values.boolOf(host.settings(), "with_engine")).contains(true);
    }

    @Test
    void installs_the_engine_of_a_later_suite_from_packages_downloaded_before() throws Exception {
        Found host = create(
                "alpha",
                Map.of(
                        "system",
                        Values.text("debian:trixie"),
                        "engine_suite",
                        Values.text("sid"),
                        "with_engine",
                        Values.bool(true)));

        String suiteImage = HostImage.name("trixie", LabKernel.SHARED) + "-sid-[0-9a-f]{4}";
        assertThat(docker.commandLines)
                .filteredOn(line -> line.startsWith("docker build"))
                .satisfiesExactly(
                        line -> assertThat(line).matches(".* --network host --tag " + suiteImage + " -"),
                        line -> assertThat(line)
                                .matches(".* --network none --tag " + suiteImage + "-engine-[0-9a-f]{4} -"));
        assertThat(Values.textOf(host.settings(), "engine_suite")).contains("sid");
        assertThat(driver().problems(Values.textEntries(Map.of("system", "debian:bookworm", "engine_suite", "sid"))))
                .singleElement()
                .asString()
                .contains("system = \"debian:trixie\"");
    }

    @Test
    void lists_hosts_by_their_labels_without_the_state() throws Exception {
        Found host = create("alpha", Map.of());

        assertThat(driver().listHosts(sites().site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites().tag("alpha"));
            assertThat(tagged.host().id()).isEqualTo(host.id());
        });
    }

    @Test
    void destroying_the_last_host_removes_the_network_and_login_key_but_no_other_files() throws Exception {
        create("alpha", Map.of());
        Files.createDirectories(sites().dataDirectory().resolve("keys"));
        Files.writeString(sites().dataDirectory().resolve("keys/other"), "not ours");
        driver().destroy(sites().site(Map.of()), sites().tag("alpha"));
        assertThat(docker.networks).isEmpty();
        assertThat(sites().dataDirectory().resolve("keys")).isDirectoryContaining("glob:**/other");
        assertThat(sites().dataDirectory().resolve("keys/lab_ed25519")).doesNotExist();
        assertThat(sites().dataDirectory().resolve("keys/lab_ed25519.pub")).doesNotExist();
    }

    @Test
    void concurrently_created_and_destroyed_hosts_share_one_network_and_leave_nothing() throws Exception {
        Driver sharedDriver = driver();
        List<Future<?>> futures = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < 20; number++) {
                HostTag tag = sites().tag("h" + number);
                futures.add(threads.submit(() -> sharedDriver.create(sites().site(Map.of()), tag)));
            }
        }
        for (Future<?> each : futures) {
            each.get();
        }
        assertThat(docker.containers).hasSize(20);
        assertThat(docker.networks).hasSize(1);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < 20; number++) {
                HostTag tag = sites().tag("h" + number);
                futures.set(number, threads.submit(() -> {
                    sharedDriver.destroy(sites().site(Map.of()), tag);
                    return tag;
                }));
            }
        }
        for (Future<?> each : futures) {
            each.get();
        }
        assertThat(objects()).isZero();
        assertThat(sites().dataDirectory()).isEmptyDirectory();
    }

    @Test
    void a_host_on_a_remote_engine_uses_a_published_port_and_only_grantable_capabilities() throws Exception {
        docker.url = "ssh://root@farm.example";
        Found host = create("alpha", Map.of());
        assertThat(host.endpoint()).map(Endpoint::address).contains("farm.example");
        assertThat(host.endpoint()).map(Endpoint::port).contains(32768);
        assertThat(host.privateAddress()).contains("172.20.0.2");
        String create = docker.commandLines.stream()
                .filter(line -> line.startsWith("docker create"))
                .findFirst()
                .orElseThrow();
        assertThat(create).contains(" --publish 22 ", " --cap-add SYS_ADMIN ").doesNotContain("SYS_RESOURCE");
    }

    @Test
    void reports_the_leftover_network_after_containers_are_removed_by_hand() throws Exception {
        create("alpha", Map.of());
        create("beta", Map.of());
        docker.containers.clear();
        for (String name : List.of("alpha", "beta")) {
            assertThat(driver().find(sites().site(Map.of()), sites().tag(name))).isEmpty();
            assertThat(driver().leftovers(sites().site(Map.of()), sites().tag(name)))
                    .contains("its network skep-" + topology);
        }
        driver().destroy(sites().site(Map.of()), sites().tag("beta"));
        assertThat(objects()).isZero();
        assertThat(driver().leftovers(sites().site(Map.of()), sites().tag("alpha")))
                .isEmpty();
    }

    @Test
    void a_stopped_host_is_found_but_not_ready_and_is_started_by_create() throws Exception {
        Found host = create("alpha", Map.of());
        docker.container(host.id()).status = "exited";
        assertThat(driver().find(sites().site(Map.of()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create("alpha", Map.of())).isEqualTo(host);
    }

    @Test
    void unpauses_and_reconnects_a_host() throws Exception {
        Found host = create("alpha", Map.of());
        docker.container(host.id()).status = "paused";
        docker.container(host.id()).network = "";
        assertThat(create("alpha", Map.of())).isEqualTo(host);
        assertThat(docker.commandLines).contains("docker unpause c2", "docker network connect n1 c2");
    }

    @Test
    void a_host_whose_login_key_is_lost_gets_a_new_one() throws Exception {
        Found host = create("alpha", Map.of());
        new LoginKey(sites().site(Map.of()), "lab").remove();
        Optional<Found> locked = driver().find(sites().site(Map.of()), sites().tag("alpha"));
        assertThat(locked).map(Found::ready).contains(false);
        assertThat(create("alpha", Map.of()).ready()).isTrue();
        assertThat(docker.commandLines).filteredOn("docker cp - c2:/"::equals).hasSize(2);
        assertThat(host.id()).isEqualTo("c2");
    }

    @Test
    void a_host_that_exits_immediately_fails_with_its_last_log_lines() {
        docker.statusAfterStart = "restarting";
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("alpha is restarting")
                .hasMessageContaining("Failed to mount cgroup");
    }

    @Test
    void waits_for_the_kernel_of_a_host_with_its_own_kernel() throws Exception {
        Found host = create("alpha", OWN_KERNEL);
        assertThat(host.settings().get("kernel")).isEqualTo(Values.text("own"));
        assertThat(docker.commandLines)
                .anySatisfy(
                        line -> assertThat(line).startsWith("docker create ").contains("skep-host:trixie-own-"))
                .contains("docker logs --since 2026-12-01T10:00:00Z c2");
    }

    @Test
    void reports_why_a_kernel_cannot_start() {
        docker.console = "Booting\n" + KernelBoot.FAILED_PREFIX + "/tmp must be a tmpfs from which programs run\n";
        assertThatThrownBy(() -> create("alpha", OWN_KERNEL))
                .isInstanceOf(RemoteException.class)
                .hasMessage("The kernel of host alpha did not boot: /tmp must be a tmpfs from which programs run");
    }

    @Test
    void restarts_a_host_with_its_own_kernel_after_reconnecting_it() throws Exception {
        Found host = create("alpha", OWN_KERNEL);
        docker.container(host.id()).network = "";
        assertThat(create("alpha", OWN_KERNEL)).isEqualTo(host);
        assertThat(docker.commandLines).containsSubsequence("docker network connect n1 c2", "docker restart c2");
    }

    @Test
    void rejects_hosts_with_different_subnets() throws Exception {
        create("alpha", Map.of("subnet", Values.text("10.10.10.0/24")));
        assertThatThrownBy(() -> create("beta", Map.of("subnet", Values.text("10.20.0.0/16"))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("10.10.10.0/24")
                .hasMessageContaining("host.beta");
    }

    @Test
    void rejects_and_keeps_a_network_that_skep_did_not_create() {
        docker.run(LabCommands.docker("network", "create", "--driver", "bridge", "skep-" + topology));
        assertThatThrownBy(() -> create("alpha", Map.of())).hasMessageContaining("skep did not create it");
        assertThat(docker.networks).hasSize(1);
    }
}
