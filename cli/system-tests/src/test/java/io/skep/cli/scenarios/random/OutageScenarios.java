package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Generates scenarios in which one host stays down or cut off across several edits. On the way, the user may declare it
 * lost. In the end it comes back, or it is removed or replaced.
 */
public final class OutageScenarios {

    private static final String HOSTS = "alpha=manager bravo=manager charlie=manager delta=worker";
    private static final String SERVICES = " +db=1 +web=2 :version=28.5 :page=1 :token=1 :volume-db=data";
    private static final List<String> FAULTS = List.of("lose=0.05", "fail=0.05", "cut=0.05", "conflict=0.2");

    private final SplittableRandom random;

    /** Lab hosts have one engine version and no backup repository, and their clients need the published ports. */
    private final boolean onLab;

    private final List<Operation> operations = new ArrayList<>();
    private TopologyShape shape;
    private final String victim;
    private final String victimsRole;

    /** Whether the volume's data is on the silent host, and no apply has declared that host lost yet. */
    private boolean victimHasData;

    private OutageScenarios(long seed, boolean onLab) {
        this.random = new SplittableRandom(seed);
        this.onLab = onLab;
        shape = TopologyShape.parse(HOSTS + SERVICES + (onLab ? " :port-web=8080 :port-db=5432" : variation()));
        shape = shape.with("holder-data", anyNode());
        victim = random.nextInt(3) > 0 ? shape.setting("holder-data") : anyNode();
        victimsRole = shape.hosts().getOrDefault(victim, "");
        victimHasData = victim.equals(shape.setting("holder-data"));
    }

    /** Returns the scenario for a seed. The same seed always yields the same scenario. */
    static Scenario scenario(long seed) {
        OutageScenarios scenarios = new OutageScenarios(seed, /* onLab= */ false);
        return scenarios.generate(3 + scenarios.random.nextInt(3));
    }

    /** Returns a scenario for real hosts, with that many edits during the outage. */
    public static Scenario forLab(long seed, int edits) {
        return new OutageScenarios(seed, /* onLab= */ true).generate(edits);
    }

    private String variation() {
        return pick(List.of("", " echo=worker"))
                + pick(List.of("", " :backup=1", " :backup=1"))
                + pick(List.of("", " :batch=2"))
                + pick(List.of("", "", " +every=global"))
                + pick(List.of("", "", "", " :host_settings=1"));
    }

    private Scenario generate(int edits) {
        operations.add(Operation.apply(shape));
        runTimers(shape.setting("holder-data"));
        event(random.nextBoolean() ? "down" : "isolate", victim);
        for (int count = 0; count < edits; count++) {
            if (random.nextInt(4) == 0 && shape.hosts().containsValue("worker") && isNode(victim)) {
                workAround();
            } else {
                shape = edited();
                apply(random.nextInt(6) == 0 ? limited() : shape);
            }
        }
        switch (random.nextInt(onLab ? 5 : 7)) {
            case 0 -> remove();
            case 5 -> declareLost(shape.with("replace", "host." + victim));
            case 6 -> event("destroy", victim);
            default -> bringBack();
        }
        operations.add(Operation.apply(shape));
        return new Scenario(operations);
    }

    /** Gives the volume another host, or takes the silent host out of the swarm, or both. Its machine stays. */
    private void workAround() {
        boolean leaves = !victimHasData || random.nextBoolean();
        if (leaves) {
            giveVictim("engine");
        } else {
            shape = shape.with("holder-data", otherNode());
        }
        declareLost(shape);
        if (random.nextBoolean()) {
            runTimers(shape.setting("holder-data"));
        }
        runTimers(victim);
    }

    private void remove() {
        giveVictim("");
        declareLost(shape);
    }

    private void bringBack() {
        event("return", victim);
        if (!isNode(victim) && random.nextInt(4) > 0) {
            shape = withRole(victim, victimsRole);
        }
        apply(shape);
        if (isNode(victim) && random.nextInt(3) == 0) {
            shape = shape.with("holder-data", victim);
            apply(shape);
        } else if (!shape.setting("backup").isEmpty() && isNode(victim)) {
            loseNextHolder();
        }
    }

    /** Restores the volume once more, which shows that the returned host's timer has not spoiled the snapshots. */
    private void loseNextHolder() {
        String holder = shape.setting("holder-data");
        if (holder.equals(victim)) {
            return;
        }
        operations.add(Operation.apply(shape));
        event("down", holder);
        shape = shape.with("holder-data", victim);
        operations.add(Operation.apply(shape.with("lost", holder)));
        event("return", holder);
    }

    /** Takes the silent host's duties away, and gives it a role outside the swarm, or none. A worker succeeds a manager. */
    private void giveVictim(String role) {
        if (shape.setting("holder-data").equals(victim)) {
            shape = shape.with("holder-data", otherNode());
        }
        boolean wasManager = "manager".equals(shape.hosts().get(victim));
        shape = withRole(victim, role).with("where-web", "");
        if (wasManager) {
            shape = withRole(pick(withRoleOf("worker")), "manager");
        }
    }

    /** Applies with the consent, and once more if that was interrupted, unless the user leaves it at that. */
    private void declareLost(TopologyShape edited) {
        TopologyShape consent = edited.with("lost", victim);
        if (victimHasData && shape.setting("backup").isEmpty()) {
            consent = consent.with("replace", (consent.setting("replace") + ",volume.data").replaceFirst("^,", ""));
        }
        apply(consent);
        boolean isFinal = !edited.hosts().containsKey(victim)
                || !edited.setting("replace").isEmpty();
        if (!operations.getLast().isUndisturbed() && (isFinal || onLab || random.nextInt(3) > 0)) {
            operations.add(Operation.apply(consent));
        }
        victimHasData &= !operations.getLast().isUndisturbed();
    }

    private TopologyShape edited() {
        String number = Integer.toString(2 + random.nextInt(8));
        TopologyShape next = switch (random.nextInt(15)) {
            case 0, 1 -> shape.with("tag-web", number);
            case 2 -> shape.with("tag-db", number);
            case 3 -> shape.withService("web", pick(onLab ? List.of("1", "2") : List.of("1", "3", "5")));
            case 4 -> shape.with("token", number);
            case 5 -> shape.with("page", number);
            case 6 -> shape.with("where-web", pick(constraints()));
            case 7 -> withNewWorker();
            case 8 -> onLab ? shape : shape.with("version", "29.0");
            case 9 -> shape.with("size", pick(List.of("small", "large")));
            case 10 -> onLab ? shape : shape.with("host_settings", pick(List.of("", "1", "2")));
            case 11 -> shape.with("tier-" + anyNode(), pick(List.of("a", "b")));
            case 12 -> onLab ? shape : withGlobalService();
            default -> shape.with("holder-data", anyNode());
        };
        return next.equals(shape) ? edited() : next;
    }

    private List<String> constraints() {
        // On lab hosts, each task needs a node of its own for its port.
        return onLab ? List.of("", "node.hostname!=" + victim) : List.of("", "node.hostname==" + anyNode());
    }

    private TopologyShape withNewWorker() {
        String host = onLab ? "echo" : pick(List.of("echo", "foxtrot"));
        return shape.hosts().containsKey(host) ? shape : withRole(host, "worker");
    }

    private TopologyShape withGlobalService() {
        return shape.services().containsKey("every")
                ? shape.with("tag-every", pick(List.of("2", "3")))
                : shape.withService("every", "global");
    }

    private TopologyShape limited() {
        String address = pick(List.of("host." + victim, "host." + anyNode(), "service.web", "volume.data"));
        return shape.with(random.nextBoolean() ? "target" : "exclude", address);
    }

    private void apply(TopologyShape desired) {
        int kill = random.nextInt(4) == 0 ? -1 - random.nextInt(onLab ? 4 : 12) : 0;
        if (!onLab && kill != 0 && random.nextBoolean()) {
            kill = 1 + random.nextInt(400);
        }
        String faults = !onLab && random.nextInt(8) == 0 ? pick(FAULTS) + ",seed=" + random.nextInt(1_000_000) : "";
        operations.add(new Operation("apply", Operation.apply(desired).argument(), kill, faults));
    }

    private void runTimers(String host) {
        if (!shape.setting("backup").isEmpty()) {
            event("timers", host);
        }
    }

    private void event(String verb, String host) {
        operations.add(new Operation(verb, host, 0, ""));
    }

    /** An empty role removes the host. */
    private TopologyShape withRole(String host, String role) {
        TreeMap<String, String> hosts = new TreeMap<>(shape.hosts());
        hosts.put(host, role);
        hosts.values().removeIf(String::isEmpty);
        return new TopologyShape(hosts, shape.services(), shape.settings());
    }

    private boolean isNode(String host) {
        return shape.hosts().getOrDefault(host, "").matches("manager|worker");
    }

    private List<String> withRoleOf(String role) {
        return shape.hosts().keySet().stream()
                .filter(host -> role.equals(shape.hosts().get(host)))
                .toList();
    }

    private String anyNode() {
        return pick(shape.hosts().keySet().stream().filter(this::isNode).toList());
    }

    private String otherNode() {
        String host = anyNode();
        return host.equals(victim) ? otherNode() : host;
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
