package io.skep.cli.simulated;

import io.skep.swarm.fake.FakeSwarm;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * Counts the nodes that skep has drained or removed and that the topology still wants. It remembers them from one apply to the next, so that an apply
 * that was killed or failed does not reset the count.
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

    /** A process begins. One without a topology, such as {@code skep drain}, does what the operator asked for and is not limited. */
    public void begin(Optional<Shape> shape) {
        desired = shape;
        serving = active(true);
        out.removeIf(host -> serving.contains(host) || !isWanted(host));
    }

    /** Called after each request. Reports a node that was taken out while the batch was full. */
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
                ? Optional.of(taken + " was taken out of service, which makes " + out + " with batch = " + batch)
                : Optional.empty();
    }

    private boolean isWanted(String host) {
        return desired.map(shape -> shape.hosts().get(host))
                .filter(role -> role.equals("manager") || role.equals("worker"))
                .isPresent();
    }

    /** Hosts whose nodes may take tasks. With {@code working}, only those that are also up, so that taking them out is skep's doing. */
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
