package io.skep.cli.acceptance.workflows;

import static io.skep.cli.acceptance.workflows.WalkthroughTopology.DISCOVERY;
import static io.skep.cli.acceptance.workflows.WalkthroughTopology.SITE;
import static io.skep.cli.acceptance.workflows.WalkthroughTopology.TOPOLOGY;
import static io.skep.cli.acceptance.workflows.WalkthroughTopology.swarmBlock;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackgroundPoller;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.Tasks;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reproduces the docker-machine and Docker CLI walkthroughs that skep was designed from. Each scenario edits one
 * topology on four real hosts and verifies the result with the Docker CLI.
 *
 * <p>The first eight scenarios come from the 2016 talk on swarm mode and use its host and service names. The others
 * come from the later slides. Each test continues from the state that the previous one left. BusyBox stands in for
 * every image.
 */
@Tag("slow")
@Tag("services")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SwarmWalkthroughTest {

    private static final List<String> HOSTS = List.of("bravo", "charlie", "delta", "echo");

    @TempDir
    private static Path root;

    private Example example;
    private Lab lab;
    private Tasks tasks;

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "scenes", root);
        Files.writeString(example.directory().resolve("psql_pass.txt"), "mypass");
        lab = example.lab();
        tasks = new Tasks(lab, "bravo");
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    /**
     * Covers docker-machine create, and docker swarm init, swarm join-token, swarm join, network create and service
     * create.
     */
    @Test
    @Order(1)
    void machines_become_a_swarm_with_a_network_and_services() throws Exception {
        apply();

        assertThat(lab.nodes("bravo"))
                .isEqualTo(new TreeMap<>(Map.of(
                        "bravo", "Ready Active Leader",
                        "charlie", "Ready Active",
                        "delta", "Ready Active",
                        "echo", "Ready Active")));
        assertThat(dockerOnManager(
                        "node", "inspect", "echo", "--format", "{{.Spec.Role}} {{json .Description.Engine.Labels}}"))
                .containsExactly("worker {\"role\":\"worker\",\"size\":\"medium\"}");
        assertThat(lab.exec("delta", "docker", "info", "--format", "{{.Driver}} {{.DockerRootDir}}"))
                .containsExactly("overlay2 /opt/docker");
        assertThat(dockerOnManager("network", "ls", "--filter", "name=showcase", "--format", "{{.Driver}} {{.Scope}}"))
                .containsExactly("overlay swarm");
        assertThat(lab.services("bravo"))
                .isEqualTo(new TreeMap<>(Map.of(
                        "hello-global", "4/4", "hello-replicated", "2/2", "hello-constrained", "3/3", "redis", "4/4")));
        assertThat(tasks.nodes("hello-global")).containsExactlyInAnyOrderElementsOf(HOSTS);
        assertThat(tasks.nodes("hello-constrained")).hasSize(3).doesNotContain("bravo");
        assertThat(dockerOnManager(
                        "service",
                        "inspect",
                        "hello-constrained",
                        "--format",
                        "{{.Spec.TaskTemplate.Placement.Constraints}}"))
                .containsExactly("[node.role==worker]");
    }

    /** Covers docker service scale and docker service rm. */
    @Test
    @Order(2)
    void a_service_is_scaled_down_and_another_removed() throws Exception {
        example.edit("  replicas    = 3\n", "  replicas    = 1\n");
        String text = example.text();
        int global = text.indexOf("service \"hello-global\"");
        example.edit(text.substring(global, text.indexOf("service \"hello-replicated\"")), "");

        apply();
        lab.awaitReplicas("bravo", "hello-constrained", "1/1");

        assertThat(lab.services("bravo"))
                .isEqualTo(
                        new TreeMap<>(Map.of("hello-replicated", "2/2", "hello-constrained", "1/1", "redis", "4/4")));
        assertThat(tasks.nodes("hello-constrained")).hasSize(1);
    }

    /** Covers docker service update with --image and --update-delay. */
    @Test
    @Order(3)
    void updates_an_image_one_task_at_a_time() throws Exception {
        example.edit("image    = \"redis:3.0.6\"", "image    = \"redis:3.0.7\"");
        assertPlanSummary("0 to add, 1 to change, 0 to destroy");

        try (BackgroundPoller<Long> updated = BackgroundPoller.every(
                Duration.ofMillis(500),
                () -> tasks.list("redis", "{{.Image}} {{.CurrentState}}").stream()
                        .filter(task -> task.startsWith("redis:3.0.7 Running"))
                        .count())) {
            apply();
            assertThat(updated.values())
                    .as("running tasks of the new image")
                    .isSorted()
                    .containsAnyOf(1L, 2L, 3L);
        }
        // Polling can miss a transition, but the swarm's task history cannot.
        assertThat(tasks.inspect("redis", "{{json .CreatedAt}}").stream()
                        .map(timestamp -> timestamp.replaceFirst("\\..*", "")))
                .as("the seconds in which the new tasks were created")
                .hasSize(4)
                .doesNotHaveDuplicates();

        assertThat(tasks.list("redis", "{{.Image}} {{.DesiredState}}"))
                .filteredOn(task -> task.endsWith(" Running"))
                .containsExactlyInAnyOrderElementsOf(List.of(
                        "redis:3.0.7 Running", "redis:3.0.7 Running", "redis:3.0.7 Running", "redis:3.0.7 Running"));
        assertThat(tasks.list("redis", "{{.Image}} {{.DesiredState}}"))
                .filteredOn("redis:3.0.6 Shutdown"::equals)
                .hasSize(4);
        List<Instant> creationTimes = tasks.inspect("redis", "{{json .CreatedAt}}").stream()
                .map(quoted -> Instant.parse(quoted.replace("\"", "")))
                .sorted()
                .toList();
        for (int index = 1; index < creationTimes.size(); index++) {
            assertThat(Duration.between(creationTimes.get(index - 1), creationTimes.get(index)))
                    .as("the pause before task %d of %s", index + 1, creationTimes)
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(3));
        }
    }

    /** Covers docker node update with --availability drain, then active. */
    @Test
    @Order(4)
    void a_drained_node_loses_its_tasks_and_does_not_get_them_back_when_activated() throws Exception {
        editAndApply(
                "delta",
                swarmBlock("delta", "worker", ""),
                swarmBlock("delta", "worker", " availability = \"drain\" "));
        assertThat(lab.nodes("bravo")).containsEntry("delta", "Ready Drain");
        awaitTasksMovedOff("delta");

        editAndApply(
                "delta",
                swarmBlock("delta", "worker", " availability = \"drain\" "),
                swarmBlock("delta", "worker", ""));
        assertThat(lab.nodes("bravo")).containsEntry("delta", "Ready Active");
        assertThat(tasks.nodes("redis")).hasSize(4).doesNotContain("delta");
    }

    /** Covers --endpoint-mode dnsrr, nslookup and wget from another service's task, and docker network inspect. */
    @Test
    @Order(5)
    void a_service_name_resolves_to_its_tasks_or_to_a_virtual_ip() throws Exception {
        example.append(DISCOVERY);
        apply();

        List<String> addresses = tasks.resolve("nginx", "busybox");
        assertThat(addresses)
                .containsExactlyInAnyOrderElementsOf(tasks.addresses("nginx"))
                .hasSize(3);
        TreeSet<String> responses = new TreeSet<>();
        for (String address : addresses) {
            responses.addAll(tasks.exec("busybox", "timeout 10 wget -q -O - http://" + address));
        }
        assertThat(responses).as("each address belongs to a different task").hasSize(3);
        assertThat(tasks.exec("busybox", "timeout 10 wget -q -O - http://nginx"))
                .isSubsetOf(responses);

        assertThat(tasks.resolve("tasks.nginx-lb", "busybox"))
                .containsExactlyInAnyOrderElementsOf(tasks.addresses("nginx-lb"));
        assertThat(tasks.resolve("nginx-lb", "busybox"))
                .singleElement()
                .isEqualTo(dockerOnManager(
                                "service", "inspect", "nginx-lb", "--format", "{{(index .Endpoint.VirtualIPs 0).Addr}}")
                        .getFirst()
                        .split("/", -1)[0]);
        String host = tasks.nodes("nginx").getFirst();
        assertThat(lab.exec(
                        host,
                        "docker",
                        "network",
                        "inspect",
                        "showcase",
                        "--format",
                        "{{range .Containers}}{{println .Name}}{{end}}"))
                .anyMatch(name -> name.startsWith("nginx."))
                .noneMatch(name -> name.startsWith("hello-"));
    }

    /** Covers docker network create, secret create, service create with -e, -p and --secret, and a health check. */
    @Test
    @Order(6)
    void a_site_is_served_with_its_database_and_only_the_database_knows_the_password() throws Exception {
        example.append(SITE);
        apply();

        assertThat(lab.services("bravo")).containsEntry("psql", "1/1").containsEntry("drupal", "1/1");
        assertThat(tasks.exec("psql", "cat $POSTGRES_PASSWORD_FILE")).containsExactly("mypass");
        assertThat(tasks.exec("drupal", "ls /run/secrets 2>/dev/null | wc -l")).containsExactly("0");
        String address = lab.address(tasks.nodes("drupal").getFirst());
        assertThat(lab.exec("bravo", "curl", "--silent", "--fail", "http://" + address + ":8822/"))
                .isEqualTo(tasks.exec("drupal", "hostname"));
        assertThat(tasks.docker("drupal", "inspect --format {{.State.Health.Status}}", ""))
                .containsExactly("healthy");
    }

    /**
     * Covers a container that becomes unhealthy. docker inspect reports it, and a service, unlike docker run, replaces
     * it.
     */
    @Test
    @Order(7)
    void an_unhealthy_task_is_replaced() throws Exception {
        String before = tasks.exec("drupal", "hostname").getFirst();

        tasks.exec("drupal", "rm /www/index.html");

        Await.that("another task serves the site")
                .until(() -> tasks.exec("drupal", "hostname"), names -> !names.contains(before));
        assertThat(tasks.list("drupal", "{{.CurrentState}} {{.Error}}"))
                .anyMatch(task -> task.startsWith("Failed") && task.contains("unhealthy"));
        assertPlanIsEmpty();
    }

    /** Covers docker service update --image and docker service rollback. */
    @Test
    @Order(8)
    void reverting_the_topology_rolls_back_an_update() throws Exception {
        editAndApply("drupal", "image         = \"drupal:9\"", "image         = \"drupal:10\"");
        assertThat(tasks.list("drupal", "{{.Image}} {{.DesiredState}}")).contains("drupal:10 Running");

        editAndApply("drupal", "image         = \"drupal:10\"", "image         = \"drupal:9\"");
        assertThat(tasks.list("drupal", "{{.Image}} {{.DesiredState}}"))
                .contains("drupal:9 Running")
                .doesNotContain("drupal:10 Running");
    }

    /** Covers docker node update --role manager and docker node promote. */
    @Test
    @Order(9)
    void workers_become_managers() throws Exception {
        example.edit(swarmBlock("charlie", "worker", ""), swarmBlock("charlie", "manager", ""));
        editAndApply("delta", swarmBlock("delta", "worker", ""), swarmBlock("delta", "manager", ""));

        assertThat(lab.nodes("bravo"))
                .containsEntry("charlie", "Ready Active Reachable")
                .containsEntry("delta", "Ready Active Reachable")
                .containsEntry("echo", "Ready Active");
    }

    /** Covers a host failure. The swarm reschedules the host's tasks, and the next apply restarts the host. */
    @Test
    @Order(10)
    void tasks_move_off_a_failed_node_and_apply_restores_the_node() throws Exception {
        lab.docker("kill", "scenes-echo");

        Await.that("the swarm reports echo as down")
                .until(
                        () -> lab.nodes("bravo"),
                        nodes -> nodes.getOrDefault("echo", "").startsWith("Down"));
        awaitTasksMovedOff("echo");
        Result status = example.skep().run("status");
        assertThat(status.text()).contains("echo");

        example.skep().succeed("apply", "-auto-approve");
        // The host's SSH server starts shortly after its container.
        Await.that("the plan is empty").untilAsserted(() -> example.skep().succeed("plan", "-detailed-exitcode"));
        assertThat(lab.nodes("bravo")).containsEntry("echo", "Ready Active");
    }

    /** Covers docker node demote, swarm leave, node rm and swarm join. */
    @Test
    @Order(11)
    void managers_become_workers_and_a_node_leaves_and_joins_again() throws Exception {
        example.edit(swarmBlock("charlie", "manager", ""), swarmBlock("charlie", "worker", ""));
        example.edit(swarmBlock("delta", "manager", ""), swarmBlock("delta", "worker", ""));
        editAndApply("echo", swarmBlock("echo", "worker", ""), "# echo is out");

        SortedMap<String, String> remainingNodes = lab.nodes("bravo");
        assertThat(remainingNodes.keySet()).containsExactly("bravo", "charlie", "delta");
        assertThat(remainingNodes).containsEntry("charlie", "Ready Active").containsEntry("delta", "Ready Active");
        assertThat(lab.exec("echo", "docker", "info", "--format", "{{.Swarm.LocalNodeState}}"))
                .containsExactly("inactive");
        lab.awaitReplicas("bravo", "redis", "4/4");

        editAndApply("echo", "# echo is out", swarmBlock("echo", "worker", ""));
        assertThat(lab.nodes("bravo")).containsEntry("echo", "Ready Active");
    }

    /** Covers docker-machine rm. */
    @Test
    @Order(12)
    void destroy_leaves_nothing() throws Exception {
        example.skep().succeed("destroy", "-auto-approve");

        assertThat(lab.hosts()).isEmpty();
        assertThat(lab.networks()).isEmpty();
    }

    /**
     * Waits until all redis tasks run on other nodes. It counts tasks, because Docker's service list still counts a
     * stopping task as running.
     */
    private void awaitTasksMovedOff(String node) throws Exception {
        Await.that("the tasks of " + node + " run elsewhere")
                .until(() -> tasks.nodes("redis"), nodes -> nodes.size() == 4 && !nodes.contains(node));
    }

    private void apply() throws InterruptedException {
        example.skep().succeed("apply", "-auto-approve");
        assertPlanIsEmpty();
    }

    private void editAndApply(String expectedOutput, String before, String after) throws InterruptedException {
        example.edit(before, after);
        assertThat(example.skep().succeed("apply", "-auto-approve")).contains(expectedOutput);
        assertPlanIsEmpty();
    }

    private void assertPlanSummary(String counts) throws InterruptedException {
        Result plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isEqualTo(2);
        assertThat(plan.text()).contains("Plan: " + counts);
    }

    private void assertPlanIsEmpty() throws InterruptedException {
        Result plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }

    /** Runs the Docker CLI on the manager and returns its output. */
    private List<String> dockerOnManager(String... args) throws InterruptedException {
        return lab.exec(
                "bravo", Stream.concat(Stream.of("docker"), Stream.of(args)).toArray(String[]::new));
    }
}
