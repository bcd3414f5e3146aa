package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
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
 * Tests the whole lifecycle of one cluster, from creation to destroy, on five to seven real hosts. It uses the
 * full-stack example with one more worker, Debian's newest engine and the containerd image store. Each test continues from the state that the previous one left. {@link
 * SwarmWalkthroughTest} covers changes to services.
 */
@Tag("lab")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ClusterLifecycleTest {

    private static final String CANARY = "canary-5f1d9c77";
    private static final String UNMANAGED_CONTAINER = "skep-acceptance-foreign";
    private static final List<String> HOSTS = List.of("bravo", "charlie", "delta", "echo", "foxtrot");

    private final SecretScanner secrets = new SecretScanner(List.of(CANARY, "SWMTKN-1-"));
    private final List<String> outputs = new ArrayList<>();

    @TempDir
    private static Path root;

    private Example example;
    private Skep skep;
    private Lab lab;
    private BackgroundPoller<List<String>> commandLines;

    @BeforeAll
    void createFiveHostSwarm() throws IOException, InterruptedException {
        example = Example.copyOf("docker-full-stack", "acceptance", root);
        example.edit(
                "toset([\"charlie\", \"delta\", \"echo\"])", "toset([\"charlie\", \"delta\", \"echo\", \"foxtrot\"])");
        example.edit("system = \"debian:trixie\"", "system = \"debian:trixie\", engine_suite = \"sid\"");
        example.edit("storage_driver = \"overlay2\"", Lab.CONTAINERD_STORE);
        example.edit("    echo    = \"10.10.10.50\"", "    echo    = \"10.10.10.50\"\n    foxtrot = \"10.10.10.60\"");
        example.edit(
                "swarm { role = \"manager\" }",
                "swarm {\n    role   = \"manager\"\n    labels = { zone = \"a\" }\n  }");
        example.edit(
                "  replicas = 2\n  args     = [\"ping\", var.ping]",
                "  replicas = 2\n  args     = [\"ping\", var.ping]\n  env      = { CANARY = var.canary }");
        example.append("variable \"canary\" {\n  type      = string\n  sensitive = true\n}\n");
        skep = example.skep(Map.of("SKEP_VAR_canary", CANARY));
        lab = example.lab();
        lab.docker("rm", "-fv", UNMANAGED_CONTAINER);
        commandLines = BackgroundPoller.every(Duration.ofMillis(50), secrets.commandLineProbe());
        succeed("apply", "-auto-approve");
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        commandLines.close();
        lab.docker("rm", "-fv", UNMANAGED_CONTAINER);
        lab.removeAll();
    }

    @Test
    @Order(1)
    void apply_creates_a_swarm_with_converged_services() throws InterruptedException {
        SortedMap<String, String> nodes = lab.nodes("bravo");
        assertThat(nodes.keySet()).isEqualTo(new TreeSet<>(HOSTS));
        assertThat(nodes.remove("bravo")).isEqualTo("Ready Active Leader");
        assertThat(nodes.values()).allMatch("Ready Active"::equals);
        assertThat(lab.services("bravo"))
                .isEqualTo(new TreeMap<>(Map.of(
                        "hello-global", "5/5",
                        "hello-replicated", "2/2",
                        "hello-constrained", "3/3",
                        "redis", "4/4",
                        "nginx", "3/3",
                        "busybox", "1/1")));
        for (String host : HOSTS) {
            boolean manager = host.equals("bravo");
            assertThat(lab.exec(
                            "bravo", "docker", "node", "inspect", host, "--format", "{{.Spec.Role}} {{.Status.Addr}}"))
                    .containsExactly((manager ? "manager " : "worker ") + lab.address(host));
            assertThat(lab.exec(host, "docker", "info", "--format", "{{.Driver}} {{.DockerRootDir}}"))
                    .containsExactly("overlayfs /opt/docker");
            assertThat(lab.exec(host, "docker", "info", "--format", "{{range .Labels}}{{println .}}{{end}}"))
                    .containsExactlyInAnyOrder(
                            manager ? "size=small" : "size=medium", manager ? "role=manager" : "role=worker");
        }
        assertThat(lab.exec("bravo", "docker", "node", "inspect", "bravo", "--format", "{{.Spec.Labels.zone}}"))
                .containsExactly("a");
    }

    @Test
    @Order(2)
    void the_second_plan_is_empty_and_writes_nothing() throws InterruptedException, IOException {
        byte[] state = Files.readAllBytes(example.directory().resolve(".skep/state.json"));
        List<String> versions = lab.objectVersions("bravo");
        long startSeconds = System.currentTimeMillis() / 1000;

        Result plan = run("plan", "-detailed-exitcode");

        assertThat(plan.exitCode()).as(plan.text()).isZero();
        assertThat(plan.text()).contains("No changes");
        assertThat(lab.objectVersions("bravo")).isEqualTo(versions);
        assertThat(Files.readAllBytes(example.directory().resolve(".skep/state.json")))
                .isEqualTo(state);
        long endSeconds = System.currentTimeMillis() / 1000;
        for (String host : HOSTS) {
            assertThat(lab.exec(host, "docker", "events", "--since", "" + startSeconds, "--until", "" + endSeconds))
                    .as("events on %s while planning", host)
                    .isEmpty();
        }
    }

    @Test
    @Order(3)
    void reports_and_reverts_manual_changes() throws InterruptedException {
        lab.exec("bravo", "docker", "service", "scale", "--detach", "hello-replicated=5");
        lab.exec("bravo", "docker", "node", "update", "--label-add", "zone=b", "bravo");

        Result plan = run("plan", "-detailed-exitcode");

        assertThat(plan.exitCode()).as(plan.text()).isEqualTo(2);
        assertThat(plan.text())
                .contains("changed outside of skep")
                .contains("service.hello-replicated")
                .contains("node.bravo")
                .containsPattern("replicas\\s+= 5 -> 2")
                .containsPattern("zone\"?]?\\s+= \"b\" -> \"a\"");

        succeed("apply", "-auto-approve");

        assertThat(lab.services("bravo")).containsEntry("hello-replicated", "2/2");
        assertThat(lab.exec("bravo", "docker", "node", "inspect", "bravo", "--format", "{{.Spec.Labels.zone}}"))
                .containsExactly("a");
        assertPlanIsEmpty();
    }

    @Test
    @Order(4)
    @Tag("slow")
    @Tag("cluster")
    void adds_and_removes_managers_without_losing_quorum() throws IOException, InterruptedException {
        String extraManagers = """
                host "extra" {
                  for_each = toset(["golf", "hotel"])
                  name     = each.key

                  driver "lab" { system = "debian:trixie"  engine_suite = "sid"  with_engine = true }
                  engine { profile = engine.stack }
                  swarm { role = "manager" }
                }
                """;
        String before = example.text();
        example.append(extraManagers);
        try (BackgroundPoller<SortedMap<String, String>> nodes =
                BackgroundPoller.every(Duration.ofMillis(300), () -> lab.nodes("bravo"))) {
            succeed("apply", "-auto-approve");
            assertThat(nodes.values())
                    .as("the swarm while two managers join")
                    .isNotEmpty()
                    .allSatisfy(observed -> Quorum.assertHeld(withoutJoiningManager(observed)));
        }
        assertThat(lab.nodes("bravo"))
                .containsEntry("golf", "Ready Active Reachable")
                .containsEntry("hotel", "Ready Active Reachable");
        lab.awaitReplicas("bravo", "hello-global", "7/7");
        assertPlanIsEmpty();

        example.edit(extraManagers, "");
        assertThat(example.text().strip()).isEqualTo(before.strip());
        try (BackgroundPoller<SortedMap<String, String>> nodes =
                BackgroundPoller.every(Duration.ofMillis(300), () -> lab.nodes("bravo"))) {
            String text = succeed("apply", "-auto-approve");
            assertThat(nodes.values()).as("the swarm while two managers leave").allSatisfy(Quorum::assertHeld);
            for (String removedHost : List.of("golf", "hotel")) {
                assertThat(text)
                        .as(text)
                        .containsSubsequence(
                                "Demote " + removedHost,
                                "Drain " + removedHost,
                                "Make " + removedHost + " leave the swarm",
                                "Remove node " + removedHost,
                                "Destroy host " + removedHost);
            }
        }
        assertThat(lab.nodes("bravo").keySet()).isEqualTo(new TreeSet<>(HOSTS));
        assertThat(lab.hosts()).hasSize(HOSTS.size());
        assertPlanIsEmpty();
        assertNoSecretLeaked();
    }

    @Test
    @Order(5)
    void applies_a_saved_plan_without_its_topology_and_rejects_a_stale_one() throws InterruptedException, IOException {
        example.edit("  replicas    = 3\n", "  replicas    = 2\n");
        succeed("plan", "-out=scale.plan");
        Files.copy(
                example.directory().resolve("scale.plan"), example.directory().resolve("late.plan"));
        String text = example.text();
        Files.delete(example.directory().resolve("main.hcl"));

        succeed("apply", "scale.plan");
        // A stopping task still counts as running for a while.
        lab.awaitReplicas("bravo", "hello-constrained", "2/2");

        Result staleApply = run("apply", "late.plan");
        assertThat(staleApply.exitCode()).as(staleApply.text()).isEqualTo(5);
        assertThat(staleApply.text()).containsIgnoringCase("stale");
        Files.writeString(example.directory().resolve("main.hcl"), text);
        assertPlanIsEmpty();
    }

    @Test
    @Order(6)
    void no_secret_is_in_a_file_an_output_or_a_command_line() throws IOException, InterruptedException {
        assertNoSecretLeaked();
    }

    private void assertNoSecretLeaked() throws IOException, InterruptedException {
        assertThat(lab.exec("bravo", "sh", "-c", "docker service inspect hello-replicated | grep -c " + CANARY))
                .as("the canary is in the service's environment")
                .isNotEqualTo(List.of("0"));
        assertThat(secrets.scanFiles(example.directory())).isEmpty();
        assertThat(outputs).noneMatch(secrets::containsSecret);
        // Other tests run beside this one, and join their own swarms by hand. A token starts with a digest of its
        // swarm's CA.
        String token = lab.exec("bravo", "docker", "swarm", "join-token", "-q", "worker")
                .getFirst();
        SecretScanner ownSecrets = new SecretScanner(List.of(CANARY, token.substring(0, token.lastIndexOf('-'))));
        assertThat(commandLines.values().stream().flatMap(List::stream).filter(line -> !line.contains("grep")))
                .noneMatch(ownSecrets::containsSecret);
        for (String host : HOSTS) {
            assertThat(lab.exec(
                            host,
                            "sh",
                            "-c",
                            "journalctl --no-pager -o cat | cat - $(find /var/lib/skep /etc /root /tmp /var/log -type f)"
                                    + " | grep -a -c -e " + CANARY + " -e SWMTKN-1- || true"))
                    .as("lines with a secret in files and journal of %s", host)
                    .containsExactly("0");
        }
    }

    @Test
    @Order(7)
    void destroy_removes_all_managed_resources_and_nothing_else() throws InterruptedException, IOException {
        String image = lab.docker(
                        "inspect", "--format", "{{.Config.Image}}", lab.hosts().getFirst())
                .getFirst();
        lab.docker("run", "-d", "--name", UNMANAGED_CONTAINER, image, "sleep", "infinity");
        Set<String> volumes = lab.volumes();
        assertThat(volumes).isNotEmpty();

        succeed("destroy", "-auto-approve");

        assertThat(lab.hosts()).isEmpty();
        assertThat(lab.networks()).isEmpty();
        assertThat(lab.allVolumes()).doesNotContainAnyElementsOf(volumes);
        assertThat(lab.docker("inspect", "--format", "{{.State.Running}}", UNMANAGED_CONTAINER))
                .containsExactly("true");
        try (var paths = Files.walk(example.directory())) {
            assertThat(paths.filter(Files::isRegularFile).map(Path::getFileName).map(Path::toString))
                    .noneMatch(
                            file -> file.contains("ed25519") || file.contains("known_hosts") || file.endsWith(".tar"));
        }
        assertThat(succeed("state", "list").strip()).isEmpty();
    }

    /**
     * Returns the nodes without a manager that is still joining. The other managers count it for up to a second before
     * they can reach it, often before it has a name. With two managers, that would look like a lost quorum.
     */
    private static SortedMap<String, String> withoutJoiningManager(SortedMap<String, String> nodes) {
        TreeMap<String, String> others = new TreeMap<>(nodes);
        nodes.keySet().stream()
                .filter(name -> !HOSTS.contains(name))
                .filter(name -> nodes.getOrDefault(name, "").endsWith("Unreachable"))
                .findFirst()
                .ifPresent(others::remove);
        return others;
    }

    private void assertPlanIsEmpty() throws InterruptedException {
        Result plan = run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }

    private String succeed(String... args) throws InterruptedException {
        String text = skep.succeed(args);
        outputs.add(text);
        return text;
    }

    private Result run(String... args) throws InterruptedException {
        Result result = skep.run(args);
        outputs.add(result.text());
        return result;
    }
}
