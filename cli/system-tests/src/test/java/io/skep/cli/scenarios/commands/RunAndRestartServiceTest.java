package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.simulated.Fate;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.service.task.OneOffSpec;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code skep run}, {@code skep restart -service}, and the names by which commands find a service. */
@Tag("long")
class RunAndRestartServiceTest extends FleetFixture {
    private static final String SHARED = """
            secret "key" { value = sensitive(file("key")) }
            network "back" {}
            service "app" {
              image    = "app:1"
              hostname = "app"
              env      = { WHO = "{{.Service.Name}}" }
              labels   = { "traefik.enable" = "true" }
              container_labels = { caddy = "example.com" }
              network {
                source  = network.back
                aliases = ["api"]
              }
              port {
                published = 80
                target    = 80
              }
              secret { source = secret.key }
            }
            """;

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              driver "simulated" {}
              engine {}
              swarm { role = "worker" }
            }
            swarm {}
            volume "data" { host = host.w }
            service "db" {
              image    = "db:1"
              replicas = 0
              mount {
                source = volume.data.name
                target = "/data"
              }
            }
            service "seed" {
              image = "seed:1"
              mode  = "replicated-job"
            }
            stack "shop" { compose = "shop.yaml" }
            stack "blog" { compose = "blog.yaml" }
            """ + SHARED;

    /** The one-off services that the swarm has had at any call. */
    private final List<SwarmService> seen = new CopyOnWriteArrayList<>();

    private volatile boolean watching;

    @Override
    public Fate fate() {
        return beforeEachCall((_, _) -> {
            if (watching) {
                seen.addAll(oneOffs());
            }
        });
    }

    @BeforeEach
    void createSwarm() throws IOException {
        write("key", "first-key");
        write("shop.yaml", "services: {web: {image: 'web:1'}, cart: {image: 'cart:1'}, w: {image: 'w:1'}}");
        write("blog.yaml", "services: {web: {image: 'web:1'}}");
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
        for (String host : List.of("m", "w")) {
            world.engine(host).containersAnswer(List.of("migrate"), 3, "one\n", "broken\n");
        }
    }

    @Test
    void run_passes_on_the_output_and_the_exit_code_and_leaves_nothing() {
        RunResult result = expect(3, "run", "-service=app", "--", "migrate");

        assertThat(result.out()).isEqualTo("one\n");
        assertThat(result.err()).contains("broken\n");
        assertThat(oneOffs()).isEmpty();
        assertNoChanges();
    }

    @Test
    void run_has_the_secrets_and_networks_of_the_service_but_none_of_its_traffic() {
        watching = true;
        expect(3, "run", "-service=app", "--", "migrate");

        SwarmService copy = seen.getFirst();
        TaskTemplate original = service("app").template();
        assertThat(copy.template().contentIds()).isNotEmpty().isEqualTo(original.contentIds());
        assertThat(copy.template().networkIds()).isNotEmpty().isEqualTo(original.networkIds());
        assertThat(copy.template().env()).containsExactly("WHO=app");
        assertThat(copy.ports()).isEmpty();
        String[] routes = {"traefik", "caddy", "\"api\"", "Hostname"};
        assertThat(service("app").spec().toString()).contains(routes);
        assertThat(copy.spec().toString()).doesNotContain(routes);
    }

    @Test
    void run_gives_variables_to_the_command_and_to_nothing_else() {
        watching = true;
        skep = skep.with(Map.of("TOKEN", "canary-shell", "SKEP_LOG", "trace"));

        String output = output(
                3,
                "run",
                "-service=db",
                "-e",
                "A=first",
                "-e",
                "TOKEN",
                "--env=A=canary, x=y",
                "-e=B=",
                "-e",
                "UNSET",
                "--",
                "migrate");

        assertThat(world.engine("w").lastExecEnv())
                .containsExactly("A=canary, x=y", "TOKEN=canary-shell", "B=", "UNSET");
        assertThat(output + seen.getFirst().spec() + succeed("history", "-json"))
                .doesNotContain("canary");
        assertThat(output(1, "run", "-service=db", "-e", "=canary", "--", "migrate"))
                .contains("-e needs a name")
                .doesNotContain("canary");
    }

    @Test
    void run_goes_to_the_volume_of_a_service_without_tasks() {
        assertThat(output(3, "run", "-service=db", "--", "migrate")).contains(" on w:");
        assertThat(unwrappedOutput(1, "run", "-service=db", "-host=m", "--", "migrate"))
                .contains("m does not meet its constraints");
    }

    @Test
    void run_removes_a_container_that_does_not_start() {
        swarm().lacks("db:1");

        assertThat(unwrappedOutput(1, "run", "-service=db", "--", "migrate"))
                .contains("did not start on w", "No such image: db:1");
        assertThat(oneOffs()).isEmpty();
    }

    @Test
    void a_container_is_reported_and_cleaned_only_once_its_lease_has_expired() throws InterruptedException {
        String name = leaveBehind("app");
        assertThat(succeed("status")).contains(name).doesNotContain("left over");
        succeed("run", "-clean");
        assertThat(oneOffs()).hasSize(1);

        clock.pause(OneOff.LEASE.plusSeconds(1));

        assertThat(unwrappedOutput(0, "status"))
                .contains(name + " is left over from `skep run -service=app`", "run -clean");
        assertNoChanges();
        assertThat(output(0, "run", "-clean")).contains("Removed " + name);
        assertThat(oneOffs()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "network"})
    void a_leftover_does_not_block_a_removal(String kind) throws IOException {
        leaveBehind("app");
        if (kind.equals("secret")) {
            edit(SHARED, "network \"back\" {}\n");
        } else {
            edit(SHARED, SHARED.lines().findFirst().orElseThrow());
        }

        assertThat(unwrappedOutput(0, "apply", "-auto-approve"))
                .contains("which `skep run` had left behind")
                .doesNotContain("outside the topology");
        assertThat(oneOffs()).isEmpty();
        assertNoChanges();
    }

    @Test
    void a_leftover_does_not_block_the_move_of_a_volume() throws IOException {
        leaveBehind("db");
        edit("host = host.w", "host = host.m");

        assertThat(succeed("apply", "-auto-approve")).doesNotContain("no-suitable-node");

        assertThat(oneOffs()).isEmpty();
    }

    @Test
    void a_drain_names_a_command_that_it_would_end() {
        String name = leaveBehind("db");

        assertThat(output(1, "restart", "w", "-force", "-input=false")).contains(name);
    }

    @Test
    void restart_replaces_the_tasks_once_approved_and_the_next_plan_is_empty() {
        List<String> before = runningTasks("shop_cart");
        List<String> others = runningTasks("app");
        assertThat(unwrappedOutput(1, "restart", "-service=cart", "-input=false"))
                .contains("shop_cart", "restart -service=cart -auto-approve");
        assertThat(runningTasks("shop_cart")).isEqualTo(before);

        assertThat(succeed("restart", "-service=cart", "-auto-approve")).contains("Service shop_cart is restarted.");

        assertThat(runningTasks("shop_cart")).hasSize(1).doesNotContainAnyElementsOf(before);
        assertThat(runningTasks("app")).isEqualTo(others);
        assertNoChanges();
    }

    @Test
    void restart_waits_for_as_many_tasks_as_the_swarm_wants() {
        scaleByHand("shop_cart", 3, /* maxPerNode= */ 1);

        assertThat(unwrappedOutput(11, "restart", "-service=cart", "-auto-approve"))
                .contains("2 of 3 tasks are running")
                .doesNotContain("is restarted");
    }

    @Test
    void a_release_does_not_wait_for_a_task_of_a_service_that_another_tool_has_scaled_to_zero() throws IOException {
        edit("stack \"shop\" { compose = \"shop.yaml\" }", """
                stack "shop" {
                  compose = "shop.yaml"
                  lifecycle { ignore_changes = [replicas] }
                }""");
        scaleByHand("shop_cart", 0, /* maxPerNode= */ 0);
        write("shop.yaml", "services: {web: {image: 'web:1'}, cart: {image: 'cart:2'}, w: {image: 'w:1'}}");

        succeed("apply", "-auto-approve");

        assertThat(service("shop_cart").image()).startsWith("cart:2");
        assertThat(runningTasks("shop_cart")).isEmpty();
    }

    private void scaleByHand(String name, int replicas, int maxPerNode) {
        swarm().byHand("services", service(name).id(), service -> {
            service.withObject("/Spec/Mode/Replicated").put("Replicas", replicas);
            service.withObject("/Spec/TaskTemplate/Placement").put("MaxReplicas", maxPerNode);
        });
        swarm().reconcile();
    }

    @Test
    void restart_refuses_what_is_not_a_restart_of_tasks() throws IOException {
        assertThat(unwrappedOutput(1, "restart", "-service=seed")).contains("it is a job");
        assertThat(unwrappedOutput(1, "restart", "-service=app", "w")).contains("cannot be combined with hosts");
        assertThat(unwrappedOutput(0, "restart", "-service=db")).contains("no task to restart");

        swarm().lacks("app:2");
        edit("app:1\"", "app:2\"\nupdate { failure_action = \"pause\" }");
        expect(9, "apply", "-auto-approve");
        assertThat(unwrappedOutput(1, "restart", "-service=app")).contains("its last update failed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ps %s",
                "logs %s",
                "rebalance %s",
                "exec -service=%s -- migrate",
                "run -service=%s -- migrate",
                "restart -service=%s -auto-approve"
            })
    void a_command_takes_a_compose_name_or_lists_the_candidates(String line) {
        RunResult found = skep.run(line.formatted("cart").split(" "));
        assertThat(found.exit() == 0 || found.err().contains("exit code 3"))
                .as(found.err())
                .isTrue();
        assertThat(unwrappedOutput(1, line.formatted("web").split(" ")))
                .contains("Name one of these: blog_web, shop_web.");
        assertThat(unwrappedOutput(1, line.formatted("wbe").split(" ")))
                .contains("app, blog_web, db, seed, shop_cart, shop_w, shop_web");
    }

    @Test
    void ps_prefers_a_host_to_a_compose_name() {
        assertThat(succeed("ps", "w")).isEqualTo(succeed("ps", "host.w")).isNotEqualTo(succeed("ps", "shop_w"));
    }

    /** Creates what a skep leaves that is killed during its command, and returns its name. */
    private String leaveBehind(String service) {
        OneOffSpec spec =
                OneOffSpec.of(service(service), world.engine("w").member().nodeId(), OneOffSpec.IdleProcess.OF_IMAGE);
        swarm().makeByHand("services", spec.document(clock.now()));
        swarm().reconcile();
        return spec.name();
    }

    private List<SwarmService> oneOffs() {
        return services().filter(OneOff::is).toList();
    }

    private SwarmService service(String name) {
        return services()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Stream<SwarmService> services() {
        return swarm().objects("services").stream().map(SwarmService::new);
    }

    private List<String> runningTasks(String name) {
        String id = service(name).id();
        return swarm().objects("tasks").stream()
                .map(SwarmTask::new)
                .filter(task -> task.serviceId().equals(id) && task.runsAsDesired())
                .map(SwarmTask::id)
                .toList();
    }
}
