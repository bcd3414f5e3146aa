package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.SecretScanner;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
 * Tests disaster recovery of a real three-manager swarm. First, two managers are permanently lost and the swarm is
 * recovered from the third. Then all are lost and the swarm is restored from a backup on hosts with different
 * addresses, where its tasks can read their secret again.
 */
@Tag("slow")
@Tag("recovery")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DisasterTest {

    private static final String TOPOLOGY = """
            skep {
              name = "disaster"
            }

            variable "password" {
              type      = string
              sensitive = true
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "manager" {
              for_each = toset(["one", "two", "three"])
              name     = each.key
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            swarm {
              data_path_port = 7777
            }

            secret "db" { value = var.password }

            service "web" {
              image             = "web:1"
              args              = ["sleep", "100000"]
              mode              = "global"
              stop_grace_period = "1s"

              secret { source = secret.db }
            }
            """;

    @TempDir
    private static Path root;

    private Example example;
    private List<String> originalAddresses = List.of();

    @BeforeAll
    void createSwarm() throws Exception {
        example = Example.fromText(TOPOLOGY, "disaster", root);
        skep().succeed("apply", "-auto-approve");
        originalAddresses = List.of(address("one"), address("two"), address("three"));
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void backs_up_a_follower_and_all_managers_are_ready_afterward() throws Exception {
        String output = skep().succeed("swarm", "backup");

        assertThat(output).contains("archive its Raft log and restart it: done after", "encrypted and verified");
        assertThat(example.lab().nodes("one"))
                .hasSize(3)
                .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active"));
        assertThat(skep().succeed("swarm", "backups")).containsPattern("(two|three) \\d+\\.");
        assertThat(new SecretScanner(List.of("canary")).scanFiles(example.directory()))
                .isEmpty();
        assertThat(example.lab().exec("two", "ls", "/var/lib/docker")).doesNotContain("skep-backup.tar.gz");
        assertPlanIsEmpty();
    }

    @Test
    @Order(2)
    void reports_lost_quorum_and_refuses_normal_operations() throws Exception {
        for (String host : List.of("two", "three")) {
            example.lab().docker("rm", "-fv", "disaster-" + host);
        }
        waitForNoLeader();

        Result status = skep().run("status");
        assertThat(status.exitCode()).isEqualTo(1);
        assertThat(status.text()).contains("lost quorum", "only 1 of its 3 managers responds", " swarm recover");
        Result plan = skep().run("plan");
        assertThat(plan.exitCode()).as(plan.text()).isIn(1, 8);
        assertThat(plan.text()).contains("lost quorum", "swarm recover");
        assertThat(skep().run("apply", "-auto-approve").exitCode()).isIn(1, 8);
        assertThat(example.lab().hosts()).hasSize(1);

        Result withoutDisasterFlag = skep().run("swarm", "recover", "-auto-approve");
        assertThat(withoutDisasterFlag.exitCode()).isEqualTo(8);
        assertThat(withoutDisasterFlag.text())
                .contains(
                        "its log ends at index",
                        "Changes that the other managers accepted but did not replicate",
                        "swarm recover -disaster");
    }

    @Test
    @Order(3)
    void recovers_from_the_surviving_manager_and_returns_to_three_managers() throws Exception {
        String output = skep().succeed("swarm", "recover", "-disaster", "-auto-approve");
        assertThat(output).contains("The swarm now runs with one manager");
        assertThat(example.lab().nodes("one")).hasSize(1);
        assertThat(example.lab().exec("one", "sh", "-c", "ls -d /var/lib/docker/swarm-before-*"))
                .hasSize(1);
        assertThat(skep().succeed("swarm", "recover", "-disaster", "-auto-approve"))
                .contains("nothing to recover");

        skep().succeed("apply", "-auto-approve");

        assertThat(example.lab().nodes("one"))
                .hasSize(3)
                .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active"));
        assertThat(example.lab().exec("one", "docker", "info", "--format", "{{.Swarm.Cluster.DataPathPort}}"))
                .containsExactly("7777");
        assertAllTasksReadSecret();
        assertPlanIsEmpty();
    }

    @Test
    @Order(4)
    void restores_the_backup_on_hosts_with_different_addresses_after_all_managers_are_lost() throws Exception {
        for (String host : List.of("one", "two", "three")) {
            example.lab().docker("rm", "-fv", "disaster-" + host);
        }
        String network = example.lab().networks().getFirst();
        List<String> addressHolders = List.of(
                example.lab()
                        .docker("run", "-d", "--rm", "--network", network, "--entrypoint", "sleep", hostImage(), "600")
                        .getFirst(),
                example.lab()
                        .docker("run", "-d", "--rm", "--network", network, "--entrypoint", "sleep", hostImage(), "600")
                        .getFirst(),
                example.lab()
                        .docker("run", "-d", "--rm", "--network", network, "--entrypoint", "sleep", hostImage(), "600")
                        .getFirst());
        try {
            skep().succeed(
                            "apply",
                            "-auto-approve",
                            "-target=engine.manager[\"one\"]",
                            "-target=engine.manager[\"two\"]",
                            "-target=engine.manager[\"three\"]");
            assertThat(List.of(address("one"), address("two"), address("three")))
                    .doesNotContainAnyElementsOf(originalAddresses);
            String backup = backupFile();

            Result withoutDisasterFlag = skep().run("swarm", "restore", backup, "-host=one");
            assertThat(withoutDisasterFlag.exitCode())
                    .as(withoutDisasterFlag.text())
                    .isEqualTo(8);
            skep().succeed("swarm", "restore", backup, "-host=one", "-disaster", "-auto-approve");
            assertThat(example.lab().nodes("one")).hasSize(1);
            assertTaskReadsSecret("one");

            skep().succeed("apply", "-auto-approve");
            assertThat(example.lab().nodes("one"))
                    .hasSize(3)
                    .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active"));
            assertThat(managerAddresses())
                    .containsExactlyInAnyOrder(
                            address("one") + ":2377", address("two") + ":2377", address("three") + ":2377");
            assertThat(example.lab().exec("two", "iptables", "-t", "nat", "-S", "OUTPUT"))
                    .noneMatch(rule -> rule.contains("skep-detour"));
            assertAllTasksReadSecret();
            assertPlanIsEmpty();
        } finally {
            for (String container : addressHolders) {
                example.lab().docker("rm", "-fv", container);
            }
        }
    }

    @Test
    @Order(5)
    void destroy_leaves_nothing() throws Exception {
        skep().succeed("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
    }

    private String address(String host) throws InterruptedException {
        return example.lab().address(host);
    }

    private Skep skep() {
        return example.skep(Map.of("SKEP_VAR_password", "canary", "SKEP_STATE_PASSPHRASE", "a passphrase for tests"));
    }

    private String hostImage() throws InterruptedException {
        return example.lab()
                .docker(
                        "image",
                        "ls",
                        "--format",
                        "{{.Repository}}:{{.Tag}}",
                        "--filter",
                        "reference=skep-host:trixie-*")
                .getFirst();
    }

    /** Returns the addresses that the managers advertise to each other. */
    private List<String> managerAddresses() throws InterruptedException {
        return example.lab()
                .exec(
                        "one",
                        "sh",
                        "-c",
                        "docker node inspect --format '{{.ManagerStatus.Addr}}' $(docker node ls --quiet)");
    }

    private String backupFile() throws IOException {
        try (Stream<Path> files = Files.list(example.directory().resolve(".skep/backups"))) {
            return files.findFirst().orElseThrow().toString();
        }
    }

    private void assertPlanIsEmpty() throws InterruptedException {
        Result plan = skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }

    private void assertAllTasksReadSecret() throws InterruptedException {
        for (String host : List.of("one", "two", "three")) {
            assertTaskReadsSecret(host);
        }
    }

    private void assertTaskReadsSecret(String host) throws InterruptedException {
        Await.that("a task on " + host + " reads the secret")
                .until(
                        () -> String.join(
                                "",
                                example.lab()
                                        .exec(
                                                host,
                                                "sh",
                                                "-c",
                                                "for task in $(docker ps -q --filter name=^web); do docker exec $task cat"
                                                        + " /run/secrets/db && break; done; true")),
                        "canary"::equals);
    }

    private void waitForNoLeader() throws InterruptedException {
        Await.that("the swarm has lost its leader")
                .within(Duration.ofMinutes(5))
                .until(
                        () -> String.join(
                                "", example.lab().exec("one", "docker", "info", "--format", "{{.Swarm.Error}}")),
                        error -> error.contains("leader"));
    }
}
