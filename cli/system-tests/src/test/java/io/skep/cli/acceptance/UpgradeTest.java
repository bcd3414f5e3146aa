package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Result;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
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
 * Upgrades three managers and two workers from one real engine version to another while a client continuously sends
 * requests. The older engine is from Debian trixie. The newer one is from Debian sid, whose packages run on trixie.
 *
 * <p>The test runs alone, because the other nodes consider a CPU-starved engine to be down.
 */
@Tag("lab")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeTest {

    private static final String OLD_VERSION = "26.1";
    private static final int REPLICAS = 2;
    private static final List<String> HOSTS = List.of("m1", "m2", "m3", "w1", "w2");

    private static final String TOPOLOGY = """
            skep {
              name = "upgrade"
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            engine "all" {
              version    = "26.1"
              on_failure = "rollback"
              preload    = [archive.web.file]
              %s
            }

            host "manager" {
              for_each = toset(["m1", "m2", "m3"])
              name     = each.key
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
              }
              engine { profile = engine.all }
              swarm  { role = "manager" }
            }

            host "worker" {
              for_each = toset(["w1", "w2"])
              name     = each.key
              driver "lab" {
                system      = "debian:trixie"
                with_engine = true
              }
              engine { profile = engine.all }
              swarm  { role = "worker" }
            }

            swarm {
              upgrade {
                canary  = ["w2"]
                observe = "5s"
              }
            }

            network "front" {
              driver     = "overlay"
              attachable = true
            }

            service "web" {
              image             = "web:1"
              command           = ["/bin/sh", "-c", "mkdir -p /tmp/www && echo well > /tmp/www/index.html && exec httpd -f -p 80 -h /tmp/www"]
              replicas          = 2
              networks          = [network.front]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
              port {
                target    = 80
                published = 8080
                mode      = "host"
              }
              update { order = "start-first" }
            }
            """.formatted(Lab.CONTAINERD_STORE);

    @TempDir
    private static Path root;

    private Example example;
    private String newVersion = "";
    private final SortedMap<String, String> addresses = new TreeMap<>();

    @BeforeAll
    void createSwarmWithOlderEngine() throws Exception {
        example = Example.fromText(TOPOLOGY, "upgrade", root);
        example.skep().succeed("apply", "-auto-approve");
        for (String host : HOSTS) {
            addresses.put(host, example.lab().address(host));
            newVersion = example.lab().offerNewerEngine(host);
        }
        assertThat(versions().values()).allMatch(version -> version.startsWith(OLD_VERSION));
        example.edit("version    = \"" + OLD_VERSION + "\"", "version    = \"" + newVersion + "\"");
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    @Tag("slow")
    @Tag("upgrades")
    void rolls_back_a_failed_canary_and_leaves_the_other_hosts_unchanged() throws Exception {
        // Allow only the older engine to start on the canary.
        example.lab()
                .exec(
                        "w2",
                        "sh",
                        "-c",
                        "printf '#!/bin/sh\\ndockerd --version | grep -q \"version 26\"\\n' > /usr/local/sbin/only-26"
                                + " && chmod +x /usr/local/sbin/only-26 && mkdir -p /etc/systemd/system/docker.service.d"
                                + " && printf '[Service]\\nExecStartPre=/usr/local/sbin/only-26\\n'"
                                + " > /etc/systemd/system/docker.service.d/99-breaks.conf");

        Result result;
        List<Throwable> failures;
        try (BackgroundPoller<SortedMap<String, String>> quorum =
                        BackgroundPoller.every(Duration.ofSeconds(1), this::nodesAssertingQuorum);
                Client client = new Client()) {
            result = example.skep().run("apply", "-auto-approve");
            failures = quorum.failures();
            client.assertAllRequestsSucceeded();
        }

        assertThat(result.exitCode()).as(result.text()).isNotZero();
        assertThat(result.text())
                .contains("w2", "skep rolled back to Docker Engine " + OLD_VERSION, "The upgrade has stopped");
        assertThat(failures).isEmpty();
        assertThat(versions().values()).allMatch(version -> version.startsWith(OLD_VERSION));
        awaitAllNodesReady();
        example.lab().exec("w2", "rm", "/etc/systemd/system/docker.service.d/99-breaks.conf");
    }

    @Test
    @Order(2)
    void upgrades_all_hosts_without_failing_a_client_request() throws Exception {
        String leader = leader();
        try (BackgroundPoller<SortedMap<String, String>> nodes =
                        BackgroundPoller.every(Duration.ofSeconds(1), this::nodesAssertingQuorum);
                BackgroundPoller<Long> managers =
                        BackgroundPoller.every(Duration.ofMillis(250), this::countListeningManagers);
                BackgroundPoller<Integer> tasks =
                        BackgroundPoller.every(Duration.ofMillis(500), this::countRunningTasks);
                Client client = new Client()) {
            String output = example.skep().succeed("apply", "-auto-approve");

            client.assertAllRequestsSucceeded();
            assertThat(nodes.failures()).extracting(Throwable::getMessage).isEmpty();
            assertThat(managers.values())
                    .as("managers that accept connections from other managers")
                    .containsOnly(2L, 3L);
            assertThat(tasks.values()).as("tasks that serve requests").allMatch(running -> running >= REPLICAS);
            assertThat(HOSTS.stream()
                            .sorted(Comparator.comparingInt(host -> output.indexOf("Drain " + host + " before"))))
                    .as("hosts in the order in which they were drained")
                    .startsWith("w2", "w1")
                    .endsWith(leader);
            assertThat(output).contains("Drain w2 before its engine restarts");
        }

        assertThat(versions().values()).allMatch(version -> version.startsWith(newVersion));
        awaitAllNodesReady();
        example.lab().awaitReplicas("m1", "web", REPLICAS + "/" + REPLICAS);
        Result plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }

    @Test
    @Order(3)
    void destroy_leaves_nothing() throws Exception {
        example.skep().succeed("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.lab().networks()).isEmpty();
    }

    /** Waits until all nodes are ready. A new leader does not know a node's status until that node has contacted it. */
    private void awaitAllNodesReady() throws Exception {
        Await.that("all nodes are ready")
                .untilAsserted(() -> assertThat(example.lab().nodes("m1"))
                        .hasSize(5)
                        .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active")));
    }

    private String leader() throws InterruptedException {
        SortedMap<String, String> nodes = example.lab().nodes("m1");
        return HOSTS.stream()
                .filter(host -> nodes.getOrDefault(host, "").endsWith("Leader"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no leader among " + nodes));
    }

    /**
     * Returns the nodes and asserts that the managers have a quorum. A failed check is retried once, because a new
     * leader reports a manager as unreachable until it has contacted it.
     */
    private SortedMap<String, String> nodesAssertingQuorum() throws InterruptedException {
        SortedMap<String, String> nodes = nodesFromAnyManager();
        try {
            Quorum.assertHeld(nodes);
        } catch (AssertionError e) {
            Thread.sleep(2000);
            nodes = nodesFromAnyManager();
            Quorum.assertHeld(nodes);
        }
        return nodes;
    }

    /**
     * Returns the nodes as reported by any manager that responds. A manager cannot respond while its engine restarts.
     */
    private SortedMap<String, String> nodesFromAnyManager() throws InterruptedException {
        AssertionError lastFailure = new AssertionError("no manager was queried");
        for (int second = 0; second < 30; second++) {
            for (String manager : List.of("m1", "m2", "m3")) {
                try {
                    return example.lab().nodes(manager);
                } catch (AssertionError e) {
                    lastFailure = e;
                }
            }
            Thread.sleep(1000);
        }
        throw new AssertionError(
                "Timed out waiting until a manager lists the nodes: " + lastFailure.getMessage(), lastFailure);
    }

    /**
     * Counts the managers that listen on the swarm port. This shows whether a quorum exists even during a leader
     * election, when no manager can list the nodes.
     */
    private long countListeningManagers() {
        return Stream.of("m1", "m2", "m3").filter(this::isListening).count();
    }

    private boolean isListening(String manager) {
        try (Socket _ = new Socket(addresses.get(manager), 2377)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Counts the service's running tasks by probing each host. A task that moves during the probes can be missed, so a
     * low count is retried once.
     */
    private int countRunningTasks() {
        int running = countServingHosts();
        return running < REPLICAS ? countServingHosts() : running;
    }

    private int countServingHosts() {
        return (int) HOSTS.stream().filter(this::isServing).count();
    }

    private SortedMap<String, String> versions() throws InterruptedException {
        SortedMap<String, String> versions = new TreeMap<>();
        for (String host : HOSTS) {
            versions.put(
                    host,
                    example.lab()
                            .exec(host, "docker", "version", "--format", "{{.Server.Version}}")
                            .getFirst());
        }
        return versions;
    }

    private boolean isServing(String host) {
        try {
            HttpURLConnection connection = (HttpURLConnection) URI.create("http://" + addresses.get(host) + ":8080/")
                    .toURL()
                    .openConnection();
            connection.setConnectTimeout(10_000);
            connection.setReadTimeout(10_000);
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                        .strip()
                        .equals("well");
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** Sends twenty requests per second. Like a load balancer, it tries the next host if one does not respond. */
    private final class Client implements AutoCloseable {

        private final AtomicInteger requestCount = new AtomicInteger();
        private final BackgroundPoller<Boolean> responses = BackgroundPoller.every(Duration.ofMillis(50), () -> {
            requestCount.incrementAndGet();
            return HOSTS.stream().anyMatch(UpgradeTest.this::isServing);
        });

        void assertAllRequestsSucceeded() {
            assertThat(requestCount).hasValueGreaterThan(100);
            assertThat(responses.failures()).isEmpty();
            assertThat(responses.values()).as("of %s requests", requestCount).containsExactly(true);
        }

        @Override
        public void close() {
            responses.close();
        }
    }
}
