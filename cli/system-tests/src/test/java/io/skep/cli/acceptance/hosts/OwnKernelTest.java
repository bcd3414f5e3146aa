package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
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
 * Tests what requires hosts with their own kernel: virtual IPs, the routing mesh, encrypted overlay networks, a slow
 * link and clock skew.
 */
@Tag("slow")
@Tag("kernels")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OwnKernelTest {

    private static final String TOPOLOGY = """
            skep {
              name = "ownkernel"
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox"]
            }

            host "alpha" {
              driver "lab" {
                system      = "debian:trixie"
                kernel      = "own"
                memory      = "512m"
                with_engine = true
              }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            host "worker" {
              for_each = toset(["beta", "gamma"])
              name     = each.key
              driver "lab" {
                system      = "debian:trixie"
                kernel      = "own"
                with_engine = true
              }
              engine { preload = [archive.web.file] }
              swarm { role = "worker" }
            }

            swarm {}

            network "front" {}

            network "sealed" {
              encrypted = true
            }

            service "web" {
              image             = "web:1"
              args              = ["sh", "-c", "mkdir /w; hostname > /w/index.html; exec httpd -f -p 80 -h /w"]
              replicas          = 3
              networks          = [network.front, network.sealed]
              stop_grace_period = "1s"
              resolve_image     = "never"
              env               = { ROUND = "1" }
              port {
                target    = 80
                published = 8081
              }
            }

            service "asker" {
              for_each          = { front = network.front, sealed = network.sealed }
              image             = "web:1"
              args              = ["sh", "-c", "while true; do timeout 5 wget -q -O - http://web/ || echo unanswered; sleep 0.2; done"]
              constraints       = ["node.role==manager"]
              networks          = [each.value]
              stop_grace_period = "1s"
              resolve_image     = "never"
            }
            """;

    @TempDir
    private static Path root;

    private Example example;
    private OwnKernelHost alpha;
    private OwnKernelHost beta;
    private OwnKernelHost gamma;

    @BeforeAll
    void writeTopology() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "ownkernel", root);
        alpha = new OwnKernelHost(example, "alpha");
        beta = new OwnKernelHost(example, "beta");
        gamma = new OwnKernelHost(example, "gamma");
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void a_virtual_ip_balances_requests_on_plain_and_encrypted_networks() throws Exception {
        String output = example.skep().succeed("apply", "-auto-approve");

        assertThat(output).doesNotContain("no ip_vs", "does not respond");
        assertThat(alpha.exec("uname -m; systemd-detect-virt")).containsExactly("x86_64", "uml");
        assertThat(respondingTasks("front")).hasSize(3).doesNotContain("unanswered");
        assertThat(respondingTasks("sealed")).hasSize(3).doesNotContain("unanswered");
        assertThat(alpha.exec("ip xfrm state | grep -c ^src").getFirst()).isNotEqualTo("0");
    }

    @Test
    @Order(2)
    void every_node_serves_a_published_port() throws Exception {
        for (OwnKernelHost host : List.of(alpha, beta, gamma)) {
            assertThat(fetchPage(host)).as("through " + host.name()).matches("[0-9a-f]{12}\\n");
        }
    }

    @Test
    @Order(3)
    void an_apply_over_a_slow_and_lossy_link_converges_and_reports_progress() throws Exception {
        beta.exec("tc qdisc add dev eth0 root netem delay 150ms loss 3%");
        example.edit("ROUND = \"1\"", "ROUND = \"2\"");

        String output = example.skep().succeed("apply", "-auto-approve");

        beta.exec("tc qdisc del dev eth0 root");
        assertThat(output)
                .containsPattern("Wait for service web to converge \\.\\.\\. \\[.*elapsed\\] web\\.\\d on \\w+ ");
        assertPlanIsEmpty();
    }

    @Test
    @Order(4)
    void reports_and_rejoins_a_node_whose_certificate_expired_by_its_own_clock() throws Exception {
        String before = nodeId(gamma);
        gamma.exec("date -s '+100 days' && systemctl restart docker");
        awaitNodeState(gamma, "error");
        assertThat(example.skep().succeed("status"))
                .contains("Error: gamma: ", "its engine reports: ", "x509: certificate has expired");
        gamma.exec("date -s '-100 days'");

        Result plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isEqualTo(2);
        assertThat(plan.text()).contains("node.worker[\"gamma\"] must be replaced", "joined = false -> true");

        example.skep().succeed("apply", "-auto-approve");

        assertThat(nodeId(gamma)).isNotEqualTo(before);
        assertThat(alpha.exec("docker node ls --format '{{.Hostname}} {{.Status}}'"))
                .containsExactlyInAnyOrder("alpha Ready", "beta Ready", "gamma Ready");
        assertPlanIsEmpty();
    }

    private void assertPlanIsEmpty() throws InterruptedException {
        Result plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }

    /** Returns the tasks that responded to the latest requests of the client service on a network. */
    private Set<String> respondingTasks(String network) throws InterruptedException {
        return Await.that("three tasks respond on " + network)
                .until(
                        () -> new TreeSet<>(alpha.exec("docker logs --tail 9 $(docker ps -q --filter"
                                + " label=com.docker.swarm.service.name=asker-" + network + ")")),
                        responses -> responses.size() >= 3);
    }

    private static String fetchPage(OwnKernelHost host) throws Exception {
        try (HttpClient client =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + host.address() + ":8081/"))
                    .timeout(Duration.ofSeconds(20))
                    .build();
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }

    private String nodeId(OwnKernelHost host) throws InterruptedException {
        return host.exec("docker info --format '{{.Swarm.NodeID}}'").getFirst();
    }

    private static void awaitNodeState(OwnKernelHost host, String state) throws InterruptedException {
        Await.that(host.name() + " is " + state)
                .within(Duration.ofMinutes(5))
                .until(
                        () -> host.tryExec("docker info --format '{{.Swarm.LocalNodeState}}'")
                                .text()
                                .strip(),
                        state::equals);
    }
}
