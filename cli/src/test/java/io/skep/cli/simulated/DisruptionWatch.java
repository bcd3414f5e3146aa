package io.skep.cli.simulated;

import io.skep.swarm.fake.FakeSwarm;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Counts the nodes that skep has drained or removed although the topology still includes them. The count carries over
 * from one apply to the next, so that a killed or failed apply does not reset it.
 */
public final class DisruptionWatch {

    private final SimulatedWorld context;
    private final Set<String> out = new TreeSet<>();
    private Set<String> serving = Set.of();
    private Optional<Shape> desired = Optional.empty();
    private int changesChecked;

    public DisruptionWatch(SimulatedWorld context) {
        this.context = context;
    }

    /**
     * Signals the start of a process. A process without a topology, such as {@code skep drain}, acts on the operator's
     * explicit request and has no limit.
     */
    public void begin(Optional<Shape> shape) {
        desired = shape;
        serving = active(true);
        out.removeIf(host -> serving.contains(host) || !isWanted(host));
    }

    /**
     * Returns a violation if a node was taken out of service while the batch was already full. Must be called after
     * each request.
     */
    public Optional<String> check() {
        int changes = context.swarms().stream().mapToInt(FakeSwarm::changes).sum();
        if (changes == changesChecked) {
            return Optional.empty();
        }
        changesChecked = changes;
        Set<String> active = active(false);
        out.removeAll(active);
        Set<String> taken = new TreeSet<>(serving);
        taken.removeIf(host -> active.contains(host) || !isWanted(host) || !out.add(host));
        int batch = desired.map(shape -> Integer.parseInt(shape.settings().getOrDefault("batch", "1")))
                .orElse(Integer.MAX_VALUE);
        return !taken.isEmpty() && out.size() > batch
                ? Optional.of(taken + " went out of service, so " + out + " are now out of service with batch = " + batch)
                : Optional.empty();
    }

    private boolean isWanted(String host) {
        return desired.map(shape -> shape.hosts().get(host))
                .filter(role -> role.equals("manager") || role.equals("worker"))
                .isPresent();
    }

    /**
     * Returns the hosts whose nodes have the availability {@code active}.
     *
     * @param working whether to include only hosts that are also up, so that any later outage can be attributed to skep
     */
    private Set<String> active(boolean working) {
        Set<String> hosts = new TreeSet<>();
        for (FakeSwarm swarm : context.swarms()) {
            for (JsonNode node : swarm.objects("nodes")) {
                String host = node.path("Description").path("Hostname").asString("");
                boolean up = context.has(host)
                        && node.path("Status").path("State").asString("").equals("ready");
                if (node.path("Spec").path("Availability").asString("").equals("active") && (up || !working)) {
                    hosts.add(host);
                }
            }
        }
        return hosts;
    }
}
