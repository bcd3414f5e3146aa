package io.skep.cli.acceptance.workflows;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackgroundPoller;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Quorum;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Watches a swarm from outside while its engines restart: its quorum, and a service that answers "well" on port 8080 of its hosts. */
final class SwarmProbes {

    private final Lab lab;
    private final List<String> managers;
    private final SortedMap<String, String> addresses = new TreeMap<>();

    SwarmProbes(Lab lab, List<String> hosts, List<String> managers) throws InterruptedException {
        this.lab = lab;
        this.managers = managers;
        for (String host : hosts) {
            addresses.put(host, lab.address(host));
        }
    }

    /**
     * Returns the nodes and asserts that the managers have a quorum. A failed check is retried once, because a new
     * leader reports a manager as unreachable until it has contacted it.
     */
    SortedMap<String, String> nodesAssertingQuorum() throws InterruptedException {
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
            for (String manager : managers) {
                try {
                    return lab.nodes(manager);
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
    long countListeningManagers() {
        return managers.stream().filter(this::isListening).count();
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
    int countRunningTasks(int expected) {
        int running = countServingHosts();
        return running < expected ? countServingHosts() : running;
    }

    private int countServingHosts() {
        return (int) addresses.keySet().stream().filter(this::isServing).count();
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
    final class Client implements AutoCloseable {

        private final AtomicInteger requestCount = new AtomicInteger();
        private final BackgroundPoller<Boolean> responses = BackgroundPoller.every(Duration.ofMillis(50), () -> {
            requestCount.incrementAndGet();
            return addresses.keySet().stream().anyMatch(SwarmProbes.this::isServing);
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
