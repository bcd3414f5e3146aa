package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.LocalCommand.Finished;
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
 * Three managers and two workers go from one real engine version to another under a client that asks all the time. The older engine is
 * Debian trixie's, the newer one Debian sid's, whose packages run on trixie. It runs alone: an engine that waits long for a processor is
 * taken for dead by the others.
 */
@Tag("lab")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeTest {

    private static final String OLD = "26.1";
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
            """;

    @TempDir
    private static Path root;

    private Example example;
    private String newer = "";
    private final SortedMap<String, String> addresses = new TreeMap<>();

    @BeforeAll
    void five_hosts_with_the_older_engine() throws Exception {
        example = Example.written(TOPOLOGY, "upgrade", root);
        example.skep().must("apply", "-auto-approve");
        for (String host : HOSTS) {
            addresses.put(host, example.lab().address(host));
            newer = example.lab().offerNewerEngine(host);
        }
        assertThat(versions().values()).allMatch(version -> version.startsWith(OLD));
        example.edit("version    = \"" + OLD + "\"", "version    = \"" + newer + "\"");
    }

    @AfterAll
    void nothing_is_left_even_when_a_test_failed() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    @Tag("slow")
    @Tag("upgrades")
    void a_canary_that_breaks_is_taken_back_and_no_other_host_is_touched() throws Exception {
        // Only the older engine starts there.
        example.lab()
                .on(
                        "w2",
                        "sh",
                        "-c",
                        "printf '#!/bin/sh\\ndockerd --version | grep -q \"version 26\"\\n' > /usr/local/sbin/only-26"
                                + " && chmod +x /usr/local/sbin/only-26 && mkdir -p /etc/systemd/system/docker.service.d"
                                + " && printf '[Service]\\nExecStartPre=/usr/local/sbin/only-26\\n'"
                                + " > /etc/systemd/system/docker.service.d/99-breaks.conf");

        Finished stopped;
        List<Throwable> failures;
        try (Watch<SortedMap<String, String>> quorum = Watch.every(Duration.ofSeconds(1), this::nodesWithAQuorum);
                Client client = new Client()) {
            stopped = example.skep().run("apply", "-auto-approve");
            failures = quorum.failures();
            client.answeredAlways();
        }

        assertThat(stopped.exit()).as(stopped.text()).isNotZero();
        assertThat(stopped.text())
                .contains("w2", "It was taken back to Docker Engine " + OLD, "Nothing more is upgraded");
        assertThat(failures).isEmpty();
        assertThat(versions().values()).allMatch(version -> version.startsWith(OLD));
        allNodesAreBack();
        example.lab().on("w2", "rm", "/etc/systemd/system/docker.service.d/99-breaks.conf");
    }

    @Test
    @Order(2)
    void all_hosts_are_upgraded_under_a_client_that_is_always_answered() throws Exception {
        String leader = leader();
        try (Watch<SortedMap<String, String>> nodes = Watch.every(Duration.ofSeconds(1), this::nodesWithAQuorum);
                Watch<Long> managers = Watch.every(Duration.ofMillis(250), this::listeningManagers);
                Watch<Integer> tasks = Watch.every(Duration.ofMillis(500), this::running);
                Client client = new Client()) {
            String said = example.skep().must("apply", "-auto-approve");

            client.answeredAlways();
            assertThat(nodes.failures()).extracting(Throwable::getMessage).isEmpty();
            assertThat(managers.seen())
                    .as("managers that take calls of the others")
                    .containsOnly(2L, 3L);
            assertThat(tasks.seen()).as("tasks that serve").allMatch(running -> running >= REPLICAS);
            assertThat(HOSTS.stream().sorted(Comparator.comparingInt(host -> said.indexOf("Drain " + host + " for"))))
                    .as("hosts in the order of their drains")
                    .startsWith("w2", "w1")
                    .endsWith(leader);
            assertThat(said).contains("Drain w2 for its engine");
        }

        assertThat(versions().values()).allMatch(version -> version.startsWith(newer));
        allNodesAreBack();
        assertThat(example.lab().replicasWithinAMinute("m1", "web", REPLICAS + "/" + REPLICAS))
                .isEqualTo(REPLICAS + "/" + REPLICAS);
        Finished plan = example.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exit()).as(plan.text()).isZero();
    }

    @Test
    @Order(3)
    void destroy_leaves_nothing() throws Exception {
        example.skep().must("destroy", "-auto-approve");

        assertThat(example.lab().hosts()).isEmpty();
        assertThat(example.lab().networks()).isEmpty();
    }

    /** A new leader knows of no node until each has called it. */
    private void allNodesAreBack() throws Exception {
        Lab.withinAMinute("all nodes are ready", () -> {
            assertThat(example.lab().nodes("m1"))
                    .hasSize(5)
                    .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active"));
            return true;
        });
    }

    private String leader() throws InterruptedException {
        SortedMap<String, String> nodes = example.lab().nodes("m1");
        return HOSTS.stream()
                .filter(host -> nodes.getOrDefault(host, "").endsWith("Leader"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no leader among " + nodes));
    }

    /** A new leader calls a manager unreachable until it has called it: a majority that is missed is looked for once more. */
    private SortedMap<String, String> nodesWithAQuorum() throws InterruptedException {
        SortedMap<String, String> nodes = answeringNodes();
        try {
            Quorum.kept(nodes);
        } catch (AssertionError missed) {
            Thread.sleep(2000);
            nodes = answeringNodes();
            Quorum.kept(nodes);
        }
        return nodes;
    }

    /** As one of the managers tells it: the one whose engine is restarted cannot. */
    private SortedMap<String, String> answeringNodes() throws InterruptedException {
        AssertionError last = new AssertionError("no manager was asked");
        for (int second = 0; second < 30; second++) {
            for (String manager : List.of("m1", "m2", "m3")) {
                try {
                    return example.lab().nodes(manager);
                } catch (AssertionError silent) {
                    last = silent;
                }
            }
            Thread.sleep(1000);
        }
        throw last;
    }

    /** While a leader is chosen nobody tells of the nodes; whether a majority is there shows at the managers' port. */
    private long listeningManagers() {
        return Stream.of("m1", "m2", "m3").filter(this::listens).count();
    }

    private boolean listens(String manager) {
        try (Socket _ = new Socket(addresses.get(manager), 2377)) {
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    /** How many tasks of the service run, counted where they run. One that moves while hosts are asked in turn is missed, and found the second time. */
    private int running() {
        int running = serving();
        return running < REPLICAS ? serving() : running;
    }

    private int serving() {
        return (int) HOSTS.stream().filter(this::answers).count();
    }

    private SortedMap<String, String> versions() throws InterruptedException {
        SortedMap<String, String> versions = new TreeMap<>();
        for (String host : HOSTS) {
            versions.put(
                    host,
                    example.lab()
                            .on(host, "docker", "version", "--format", "{{.Server.Version}}")
                            .getFirst());
        }
        return versions;
    }

    private boolean answers(String host) {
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
        } catch (IOException silent) {
            return false;
        }
    }

    /** Asks twenty times a second, as a load balancer does: the next host where one does not serve. */
    private final class Client implements AutoCloseable {

        private final AtomicInteger asked = new AtomicInteger();
        private final Watch<Boolean> answered = Watch.every(Duration.ofMillis(50), () -> {
            asked.incrementAndGet();
            return HOSTS.stream().anyMatch(UpgradeTest.this::answers);
        });

        void answeredAlways() {
            assertThat(asked).hasValueGreaterThan(100);
            assertThat(answered.failures()).isEmpty();
            assertThat(answered.seen()).as("of %s requests", asked).containsExactly(true);
        }

        @Override
        public void close() {
            answered.close();
        }
    }
}
