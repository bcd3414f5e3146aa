package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulated.SimulatedWorld;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.provision.firewall.owner.OwnersFirewall;
import io.skep.swarm.fake.FakeSwarm;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The first half of guarantee 29. A simulated host filters nothing, so this judges by its files: no run gives a service a port
 * that it then serves past the owner's firewall, and a node with a public address has rules for the swarm's ports that
 * admit every member.
 */
public final class PortsStayClosed implements Invariant {

    /** The rules of an owner who allows only SSH. */
    public static final String ONLY_SSH = "*filter\n:INPUT DROP [0:0]\n-A INPUT -p tcp -m tcp --dport 22 -j ACCEPT\n";

    private static final String FIREWALL = "/etc/skep/firewall/";
    private static final String SWARM_FIREWALL = "/etc/skep/swarm-firewall/";

    /** The ports that any earlier run has published. To publish one again is a repair. */
    private final Set<Integer> published = new HashSet<>();

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        SimulatedWorld world = harness.world();
        Set<Integer> earlier = Set.copyOf(published);
        world.swarms()
                .forEach(swarm -> swarm.objects("services").forEach(service -> published.addAll(portsOf(service))));
        if (result.shape()
                .filter(shape -> shape.list("accept").contains("port-bypasses-firewall"))
                .isPresent()) {
            return Optional.empty();
        }
        boolean isPublic = result.shape()
                .filter(shape -> !shape.setting("public").isEmpty())
                .isPresent();
        for (String host : world.names()) {
            FakeSwarm swarm = world.engine(host).swarm();
            Optional<String> violation = swarm == null
                    ? Optional.empty()
                    : findBypass(world, swarm, host, earlier)
                            .or(() -> isPublic ? findOpenSwarmPorts(world, swarm, host, result) : Optional.empty());
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }

    private static Optional<String> findBypass(
            SimulatedWorld world, FakeSwarm swarm, String host, Set<Integer> earlier) {
        if (world.file(host, OwnersFirewall.SIMULATED).isEmpty()
                || world.file(host, FIREWALL + "rules.nft").isPresent()) {
            return Optional.empty();
        }
        String node = world.engine(host).member().nodeId();
        return swarm.objects("services").stream()
                .filter(service -> swarm.objects("tasks").stream()
                        .anyMatch(task -> task.path("ServiceID").equals(service.path("ID"))
                                && task.path("NodeID").asString("").equals(node)
                                && task.path("DesiredState").asString("").equals("running")))
                .flatMap(service -> portsOf(service).stream())
                .filter(port -> !earlier.contains(port))
                .findFirst()
                .map(port -> "port " + port + " is now published on " + host + ", whose firewall denies it");
    }

    private static Optional<String> findOpenSwarmPorts(
            SimulatedWorld world, FakeSwarm swarm, String host, TrialResult result) {
        Optional<String> members = world.file(host, SWARM_FIREWALL + "rules")
                .flatMap(_ -> world.file(host, SWARM_FIREWALL + "members"))
                .or(() -> world.file(host, FIREWALL + "rules.nft")
                        .flatMap(_ -> world.file(host, FIREWALL + "members.nft")));
        if (members.isEmpty()) {
            return Optional.of("the swarm's ports on " + host + " are open to everyone");
        }
        List<String> admitted = List.of(members.get().split("\\s+"));
        return world.names().stream()
                .filter(other -> result.isComplete() && result.mustConverge())
                .filter(other -> swarm.equals(world.engine(other).swarm())
                        && !admitted.contains(world.engine(other).address()))
                .findFirst()
                .map(other -> host + " does not admit the member " + other);
    }

    private static List<Integer> portsOf(ObjectNode service) {
        return service.at("/Spec/EndpointSpec/Ports")
                .valueStream()
                .map(port -> port.path("PublishedPort").asInt(0))
                .toList();
    }
}
