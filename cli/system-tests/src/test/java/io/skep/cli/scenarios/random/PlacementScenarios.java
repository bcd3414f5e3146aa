package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Generates scenarios in which tasks have reasons to move: node and engine labels, roles, availability, constraints,
 * host ports, reservations and ordinary updates all change under services with local volumes.
 *
 * <p>A third of the applies have a {@code -target}, so that later ones start from a mix of topologies. Some topologies
 * leave a service without a node. The last one never does, because it must converge.
 */
final class PlacementScenarios {
    private static final List<String> SERVICES = List.of("db", "web");
    private static final List<String> WORKERS = List.of("delta", "echo", "foxtrot");
    private static final List<String> CONSTRAINTS = List.of(
            "",
            "node.labels.tier==a",
            "node.labels.tier==a",
            "node.labels.tier!=a",
            "engine.labels.disk==ssd",
            "engine.labels.disk==ssd",
            "node.role==worker",
            "node.role==manager",
            "node.hostname==delta",
            "node.hostname!=echo",
            "node.platform.os==linux");

    private final SplittableRandom random;

    PlacementScenarios(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns the scenario for a seed. The same seed always yields the same scenario. */
    static Scenario scenario(long seed) {
        return new PlacementScenarios(seed).scenario();
    }

    private Scenario scenario() {
        TopologyShape shape = TopologyShape.parse("alpha=manager delta=worker echo=worker +db=1 +web=2"
                + " :version=27.5 :volume-db=data :tier-delta=a :disk-echo=ssd");
        shape = changed(shape.with("where-db", pick(CONSTRAINTS)).with("where-web", pick(CONSTRAINTS)), 4, true);
        List<Operation> operations = new ArrayList<>(List.of(Operation.apply(shape)));
        for (int remaining = 2 + random.nextInt(3); remaining > 0; remaining--) {
            shape = changed(shape, 1 + random.nextInt(2), remaining == 1 || random.nextInt(4) > 0);
            TopologyShape applied = remaining > 1 && random.nextInt(3) == 0 ? targeted(shape) : shape;
            int kill = random.nextInt(4) > 0
                    ? 0
                    : random.nextBoolean() ? -1 - random.nextInt(12) : 30 + random.nextInt(120);
            operations.add(new Operation("apply", Operation.apply(applied).argument(), kill, ""));
        }
        return new Scenario(operations);
    }

    private TopologyShape changed(TopologyShape shape, int changes, boolean placeable) {
        while (true) {
            TopologyShape next = shape;
            for (int count = 0; count < changes; count++) {
                next = withRandomChange(next);
            }
            if (!placeable || isPlaceable(next)) {
                return next;
            }
            // A shape that is several changes away from a placeable one gets there step by step.
            shape = isPlaceable(shape) ? shape : next;
        }
    }

    private TopologyShape targeted(TopologyShape shape) {
        List<String> workers =
                WORKERS.stream().filter(name -> shape.hosts().containsKey(name)).toList();
        String host = pick(workers);
        return switch (random.nextInt(6)) {
            case 0 -> shape.with("target", "host." + host).with("destroy", "true");
            case 1 -> shape.with("target", "service." + pick(SERVICES));
            case 2 -> shape.with("target", "network.front");
            case 3 -> shape.with("target", "engine." + host);
            default -> shape.with("target", "node." + host);
        };
    }

    TopologyShape withRandomChange(TopologyShape shape) {
        String host = pick(List.copyOf(shape.hosts().keySet()));
        String service = pick(SERVICES);
        return switch (random.nextInt(29)) {
            case 0, 1 -> shape.with("tier-" + host, pick(List.of("", "a", "b")));
            case 2, 22, 23, 24 -> withLabelMoved(shape, "tier", "a");
            case 3, 25, 26 -> withLabelMoved(shape, "disk", "ssd");
            case 4, 5 -> shape.with("availability-" + host, pick(List.of("", "", "pause", "drain")));
            case 6 ->
                withHosts(
                        shape,
                        shape.managerCount() == 1
                                ? Map.of("delta", "manager", "echo", "manager")
                                : Map.of("delta", "worker", "echo", "worker"));
            case 7 -> withHosts(shape, Map.of("foxtrot", shape.hosts().containsKey("foxtrot") ? "" : "worker"));
            case 8, 9 -> shape.with("where-" + service, pick(CONSTRAINTS));
            case 10, 11 -> shape.with("tag-" + service, Integer.toString(2 + random.nextInt(9)));
            case 12 -> shape.withService(service, pick(List.of("0", "1", "1", "2", "3", "global")));
            case 13 -> shape.with("volume-" + service, pick(List.of("", "data", "data", "other", "/srv/files")));
            case 14 -> shape.with("port-" + service, pick(List.of("", service.equals("db") ? "5432" : "8080")));
            case 15 -> shape.with("memory-" + service, pick(List.of("", "1g", "2g")));
            case 16 -> shape.with("max-" + service, pick(List.of("", "1")));
            case 17 -> shape.with("mtu", pick(List.of("1400", "1450")));
            case 18 -> shape.with("page", pick(List.of("", "1", "2")));
            case 19 -> shape.with("image-" + pick(WORKERS), pick(List.of("debian-12", "debian-13")));
            case 20 -> shape.with("subnet", pick(List.of("10.9.0.0/24", "10.9.1.0/24")));
            case 27, 28 -> shape.with("engine_mtu", pick(List.of("1300", "1400")));
            default -> shape.with("version", pick(List.of("27.5", "28.5")));
        };
    }

    /** Takes a label from the hosts that have it, and gives it to one host. */
    private TopologyShape withLabelMoved(TopologyShape shape, String label, String value) {
        TopologyShape next = shape;
        for (String host : shape.hosts().keySet()) {
            next = next.with(label + "-" + host, "");
        }
        return next.with(label + "-" + pick(List.copyOf(shape.hosts().keySet())), value);
    }

    /** Sets the roles of hosts. An empty role removes the host. */
    private static TopologyShape withHosts(TopologyShape shape, Map<String, String> roles) {
        TreeMap<String, String> hosts = new TreeMap<>(shape.hosts());
        hosts.putAll(roles);
        hosts.values().removeIf(String::isEmpty);
        return new TopologyShape(hosts, shape.services(), shape.settings());
    }

    /** Returns whether every task has an active node. The reservations are small enough for any spread of the tasks. */
    static boolean isPlaceable(TopologyShape shape) {
        return SERVICES.stream().allMatch(service -> {
            long nodes = shape.hosts().keySet().stream()
                    .filter(host -> shape.setting("availability-" + host).isEmpty())
                    .filter(host -> satisfies(shape, host, shape.setting("where-" + service)))
                    .count();
            String size = shape.services().getOrDefault(service, "0");
            long tasks = size.equals("global") ? 1 : Long.parseLong(size);
            boolean onePerNode = !(shape.setting("port-" + service) + shape.setting("max-" + service)).isEmpty();
            boolean small = tasks < 3 || !shape.setting("memory-" + service).equals("2g");
            return small && nodes >= (onePerNode ? Math.max(tasks, 1) : 1);
        });
    }

    static boolean satisfies(TopologyShape shape, String host, String constraint) {
        if (constraint.isEmpty()) {
            return true;
        }
        String[] sides = constraint.split("[=!]=", -1);
        String value = switch (sides[0]) {
            case "node.labels.tier" -> shape.setting("tier-" + host);
            case "engine.labels.disk" -> shape.setting("disk-" + host);
            case "node.role" -> shape.hosts().get(host);
            case "node.hostname" -> host;
            default -> "linux";
        };
        return sides[1].equals(value) == constraint.contains("==");
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
