package io.skep.cli.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
 * Rotates secrets and the swarm's root CA on real engines while one service continuously sends requests to another.
 *
 * <p>Engines share task locations by gossip and drop a node that is silent for a few seconds, so this test runs alone
 * to avoid CPU starvation. A stopping server keeps serving until the gossip has reached every node, and a third service
 * keeps each node attached to the network in the meantime.
 */
@Tag("slow")
@Tag("upgrades")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RotationTest {

    private static final String TOPOLOGY = """
            skep {
              name = "rotation"
            }

            variable "password" {
              type      = string
              sensitive = true
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox"]
            }

            host "one" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            host "worker" {
              for_each = toset(["two", "three"])
              name     = each.key
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "worker" }
            }

            swarm {
              task_history_limit = 20
              rotate { ca = 0 }
            }

            network "front" {}

            secret "db" { value = var.password }

            service "server" {
              image             = "web:1"
              args              = ["sh", "-c", "trap 'sleep 10; exit 0' TERM; httpd -f -p 80 -h /run/secrets & while true; do sleep 1; done"]
              replicas          = 2
              constraints       = ["node.role==worker"]
              networks          = [network.front]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "20s"
              resolve_image     = "never"
              secret { source = secret.db }
              health {
                command  = ["CMD-SHELL", "wget -q -O - http://127.0.0.1/db"]
                interval = "1s"
              }
              update { order = "start-first" }
            }

            service "client" {
              image             = "web:1"
              args              = ["sh", "-c", "while true; do if why=$(timeout 30 wget -O /dev/null http://server/db 2>&1); then echo answered; else echo unanswered at $(date +%T): $why; fi; sleep 0.1; done"]
              constraints       = ["node.role==manager"]
              networks          = [network.front]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
              resolve_image     = "never"
            }

            service "resident" {
              image             = "web:1"
              mode              = "global"
              args              = ["sleep", "100000"]
              networks          = [network.front]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
              resolve_image     = "never"
            }
            """;

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "rotation", root);
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void the_server_answers_continuous_client_requests() throws Exception {
        skepWithPassword("canary-0").succeed("apply", "-auto-approve");

        assertRequestsSucceedAfter(requestCount());
    }

    @Test
    @Order(2)
    void rotates_a_secret_three_times_under_load_without_failed_tasks_or_leftovers() throws Exception {
        int before = requestCount();
        for (String password : List.of("canary-1", "canary-2", "canary-3")) {
            skepWithPassword(password).succeed("apply", "-auto-approve");
        }

        assertRequestsSucceedAfter(before);
        assertThat(tasks("server", "{{.CurrentState}}"))
                .hasSize(8)
                .noneMatch(state -> state.startsWith("Failed") || state.startsWith("Rejected"));
        assertThat(execOnManager("docker", "secret", "ls", "-q"))
                .as("the current secret, and the one that a rollback needs")
                .hasSize(2);
        assertThat(readSecretsAfterOldTasksStop()).containsOnly("canary-3").hasSize(2);
        assertPlanIsEmpty();
    }

    @Test
    @Order(3)
    void rotates_the_root_ca_without_failing_a_request() throws Exception {
        List<String> tasks = tasks("server", "{{.ID}} {{.DesiredState}}");
        List<String> rootBefore = rootCertificate("one");
        int before = requestCount();
        example.edit("rotate { ca = 0 }", "rotate { ca = 1 }");

        skepWithPassword("canary-3").succeed("apply", "-auto-approve");

        assertRequestsSucceedAfter(before);
        assertThat(rootCertificate("one")).isNotEqualTo(rootBefore);
        assertThat(rootCertificate("two")).isEqualTo(rootCertificate("one"));
        assertThat(rootCertificate("three")).isEqualTo(rootCertificate("one"));
        assertThat(tasks("server", "{{.ID}} {{.DesiredState}}")).isEqualTo(tasks);
        assertThat(example.lab().nodes("one"))
                .hasSize(3)
                .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active"));
        assertPlanIsEmpty();
    }

    @Test
    @Order(4)
    void destroy_leaves_nothing() throws Exception {
        skepWithPassword("canary-3").succeed("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.lab().networks()).isEmpty();
    }

    private Skep skepWithPassword(String password) {
        return example.skep(Map.of("SKEP_VAR_password", password));
    }

    private void assertPlanIsEmpty() throws InterruptedException {
        LocalCommand.Result plan = skepWithPassword("canary-3").run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }

    /** Returns the number of requests that the client has logged so far. */
    private int requestCount() throws InterruptedException {
        return clientLog().size();
    }

    /** Waits for some more requests, and asserts that all requests after the first {@code before} succeeded. */
    private void assertRequestsSucceedAfter(int before) throws InterruptedException {
        int targetCount = requestCount() + 30;
        Await.that("the client has sent " + targetCount + " requests")
                .until(this::requestCount, count -> count >= targetCount);
        List<String> log = clientLog();
        List<String> newEntries = log.subList(before, log.size());
        assertThat(newEntries.stream().filter(line -> !line.equals("answered")).limit(5))
                .as("of %s requests", newEntries.size())
                .isEmpty();
        assertThat(newEntries.size()).as("requests").isGreaterThan(20);
    }

    private List<String> clientLog() throws InterruptedException {
        return execOnManager(
                "sh", "-c", "docker logs $(docker ps -q --filter label=com.docker.swarm.service.name=client)");
    }

    private List<String> tasks(String service, String format) throws InterruptedException {
        return execOnManager("docker", "service", "ps", "--no-trunc", "--format", format, service);
    }

    /**
     * Returns the secret of each server task once the old tasks have stopped. The swarm starts the new tasks first and
     * does not wait for the old ones to stop.
     */
    private List<String> readSecretsAfterOldTasksStop() throws InterruptedException {
        return Await.that("the old tasks have stopped").until(this::readTaskSecrets, secrets -> secrets.size() <= 2);
    }

    private List<String> readTaskSecrets() throws InterruptedException {
        List<String> secrets = new ArrayList<>();
        for (String host : List.of("two", "three")) {
            secrets.addAll(example.lab()
                    .exec(
                            host,
                            "sh",
                            "-c",
                            "for task in $(docker ps -q --filter label=com.docker.swarm.service.name=server); do"
                                    + " docker exec $task cat /run/secrets/db; echo; done"));
        }
        return secrets;
    }

    private List<String> rootCertificate(String host) throws InterruptedException {
        return example.lab().exec(host, "cat", "/var/lib/docker/swarm/certificates/swarm-root-ca.crt");
    }

    private List<String> execOnManager(String... args) throws InterruptedException {
        return example.lab().exec("one", args);
    }
}
