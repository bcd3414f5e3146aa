package io.skep.cli.acceptance.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends requests to port 8080 of five containers that stand in for VMs, and watches their swarm. They have no routing mesh, so a
 * request fails only if no container answers it. Their network has the name of the topology.
 */
public final class ClientLoad {

    private final Lab lab;
    private final List<String> managers;
    private final String page;
    private final AtomicInteger requests = new AtomicInteger();
    private volatile List<String> addresses = List.of();

    public ClientLoad(Lab lab, List<String> managers, String page) {
        this.lab = lab;
        this.managers = managers;
        this.page = page;
    }

    /**
     * Runs commands under load, and returns their output. Asserts that no request failed, that the quorum held, and that the
     * number of active nodes took exactly the given values.
     */
    public String during(Callable<String> commands, Long... activeNodes) throws Exception {
        discoverHosts();
        requests.set(0);
        try (BackgroundPoller<Integer> running = BackgroundPoller.every(Duration.ofMillis(700), this::discoverHosts);
                BackgroundPoller<Long> active =
                        BackgroundPoller.every(Duration.ofSeconds(1), this::activeNodesAssertingQuorum);
                BackgroundPoller<Boolean> answered = BackgroundPoller.every(Duration.ofMillis(50), this::request)) {
            String output = commands.call();

            assertThat(requests).hasValueGreaterThan(50);
            assertThat(answered.values()).as("answers to %s requests", requests).containsExactly(true);
            assertThat(active.failures()).extracting(Throwable::getMessage).isEmpty();
            assertThat(active.values()).as("active nodes").containsOnly(activeNodes);
            assertThat(running.values()).as("running containers").allMatch(count -> count >= 4);
            return output;
        }
    }

    private int discoverHosts() throws InterruptedException {
        addresses = lab
                .docker(
                        "network",
                        "inspect",
                        "--format",
                        "{{range .Containers}}{{println .IPv4Address}}{{end}}",
                        lab.topology())
                .stream()
                .map(address -> address.replaceFirst("/.*", ""))
                .toList();
        return addresses.size();
    }

    /** Like a load balancer, tries the next host if one does not answer. */
    private boolean request() {
        requests.incrementAndGet();
        return addresses.stream().anyMatch(this::isServing);
    }

    private boolean isServing(String address) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    URI.create("http://" + address + ":8080/").toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(1_000);
            connection.setReadTimeout(10_000);
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                        .strip()
                        .equals(page);
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            return false;
        }
    }

    /** Asks the managers in turn, because one may be away, and a new leader reports the others as unreachable for a moment. */
    private long activeNodesAssertingQuorum() throws InterruptedException {
        AssertionError failure = new AssertionError("no manager was queried");
        for (int second = 0; second < 5; second++) {
            for (String manager : managers) {
                try {
                    SortedMap<String, String> nodes = lab.nodes(manager);
                    Quorum.assertHeld(nodes);
                    return nodes.values().stream()
                            .filter(state -> state.contains("Active"))
                            .count();
                } catch (AssertionError e) {
                    failure = e;
                }
            }
            Thread.sleep(1000);
        }
        throw new AssertionError(
                "Timed out waiting until a manager reports a quorum: " + failure.getMessage(), failure);
    }
}
