package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Generates scenarios in which disasters strike a working swarm: lost or absent managers, a restore on any host, changed
 * addresses, broken Raft logs and power cuts. See {@link io.skep.cli.simulation.DisasterRun} for the operations.
 */
final class DisasterScenarios {
    private static final List<String> NAMES = List.of("alpha", "bravo", "charlie", "delta", "echo", "foxtrot", "golf");
    private static final int KINDS = 7;

    private DisasterScenarios() {}

    /** Returns the scenario for a seed. Consecutive seeds start with each kind of disaster in turn. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int kind = (int) (seed % KINDS);
        int managerCount = kind < 2 ? (random.nextInt(4) == 0 ? 5 : 3) : (random.nextBoolean() ? 3 : 1);
        TopologyShape shape = new TopologyShape(new TreeMap<>(), new TreeMap<>(Map.of("web", "2")), new TreeMap<>());
        List<String> hosts = new ArrayList<>(NAMES.subList(0, managerCount + random.nextInt(3)));
        Collections.shuffle(hosts, random);
        hosts.forEach(host -> shape.hosts().put(host, shape.hosts().size() < managerCount ? "manager" : "worker"));
        boolean autolock = kind == 5 || (kind != 2 && random.nextInt(6) == 0);
        if (autolock) {
            shape.settings().put("autolock", "true");
        }
        List<String> managers = hosts.subList(0, managerCount);
        List<Operation> operations =
                new ArrayList<>(List.of(event("follow", shape.toString().strip())));
        for (int round = 1 + random.nextInt(2); round > 0; round--) {
            if (!autolock && (kind == 2 || (kind == 4 && random.nextBoolean()))) {
                operations.add(event("backup", pick(random, managers, 1)));
            }
            List<Operation> disaster = disaster(kind, random, managers, hosts);
            operations.addAll(disaster);
            if (kind == 2 && !autolock) {
                // A backup cannot be restored on a host that is out of reach.
                List<String> targets = disaster.getFirst().verb().equals("isolate")
                        ? hosts.subList(managerCount, hosts.size())
                        : hosts;
                operations.add(new Operation("restore", pick(random, targets, 1), 0, faults(random)));
            }
            if (round == 1 && random.nextInt(8) == 0) {
                operations.add(new Operation("destroy", "", 0, faults(random)));
                break;
            }
            if (random.nextInt(4) == 0) {
                shape.settings().put(random.nextBoolean() ? "version" : "size", "29.0");
            }
            operations.add(new Operation("follow", shape.toString().strip(), 0, faults(random)));
            kind = random.nextInt(KINDS);
        }
        return new Scenario(operations);
    }

    private static List<Operation> disaster(
            int kind, SplittableRandom random, List<String> managers, List<String> hosts) {
        int quorum = managers.size() / 2 + 1;
        return switch (kind) {
            case 0 -> List.of(event("lose", pick(random, managers, quorum)));
            case 1 -> List.of(event("isolate", pick(random, managers, quorum)));
            case 2 ->
                List.of(
                        hosts.size() > managers.size() && random.nextInt(3) == 0
                                ? event("isolate", String.join(" ", managers))
                                : event("lose", String.join(" ", random.nextBoolean() ? managers : hosts)));
            case 3 -> List.of(event("move", some(random, random.nextBoolean() ? managers : hosts)));
            case 4 -> List.of(event("break", some(random, managers)));
            case 5 -> List.of(event("restart", String.join(" ", hosts)));
            default -> List.of(mishap(random, hosts), mishap(random, hosts));
        };
    }

    private static Operation mishap(SplittableRandom random, List<String> hosts) {
        return event(pick(random, List.of("lose", "isolate", "move", "break", "restart"), 1), some(random, hosts));
    }

    private static String faults(SplittableRandom random) {
        return random.nextBoolean() ? "fail=0.1,lose=0.003,seed=" + random.nextInt(1_000_000) : "";
    }

    private static String some(SplittableRandom random, List<String> hosts) {
        return pick(random, hosts, 1 + random.nextInt(hosts.size()));
    }

    private static String pick(SplittableRandom random, List<String> hosts, int count) {
        List<String> shuffled = new ArrayList<>(hosts);
        Collections.shuffle(shuffled, random);
        return String.join(" ", shuffled.subList(0, count));
    }

    private static Operation event(String verb, String argument) {
        return new Operation(verb, argument, 0, "");
    }
}
