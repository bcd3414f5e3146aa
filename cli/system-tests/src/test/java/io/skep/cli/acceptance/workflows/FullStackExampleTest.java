package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackgroundPoller;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Quorum;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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

/** Applies the full-stack example with one more worker, Debian's newest engine and the containerd image store, and adds managers. */
@Tag("slow")
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FullStackExampleTest {

    private static final List<String> HOSTS = List.of("bravo", "charlie", "delta", "echo", "foxtrot");

    @TempDir
    private static Path root;

    private Example example;
    private Skep skep;
    private Lab lab;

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
        skep = example.skep();
        lab = example.lab();
        skep.succeed("apply", "-auto-approve");
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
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
        assertPlanIsEmpty();
    }

    @Test
    @Order(2)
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
            skep.succeed("apply", "-auto-approve");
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
            String text = skep.succeed("apply", "-auto-approve");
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
    }

    @Test
    @Order(3)
    void destroy_removes_every_host() throws InterruptedException {
        skep.succeed("destroy", "-auto-approve");

        assertThat(lab.hosts()).isEmpty();
        assertThat(lab.networks()).isEmpty();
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
        skep.succeed("plan", "-detailed-exitcode");
    }
}
