package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Chains the edits and faults of the other series into one long life of a five-host swarm. These scenarios also run on
 * real hosts, where creating a swarm is the expensive part. Every topology keeps a web server with several tasks, and one
 * task that writes to a local volume, which may be declared.
 */
public final class LongScenarios {

    private static final TopologyShape INITIAL_SHAPE = TopologyShape.parse(
            "alpha=manager bravo=manager charlie=manager delta=worker echo=worker +db=1 +web=2 :version=28.5 :page=1"
                    + " :token=1 :swarm_ca=1 :port-web=8080 :order-web=start-first :port-db=5432 :volume-db=data"
                    + " :tier-delta=a :disk-echo=ssd");

    /** The settings that the clients rely on, or that lab hosts have only one value for. */
    private static final Set<String> FIXED = Set.of("version", "port-web", "port-db", "order");

    private static final List<String> FAULTS =
            List.of("cut=0.05", "cut=0.05", "reboot=0.01", "disk=0.02", "leader=0.2", "gone=0.005");

    public static final int EDITS = 25;

    /** With a declared volume, the edit with this index moves it, and the one at twice the index replaces its host. */
    private static final int FIRST_MOVE = 2;

    private final SplittableRandom random;
    private final PlacementScenarios placement;

    private LongScenarios(long seed) {
        this.random = new SplittableRandom(seed);
        this.placement = new PlacementScenarios(random.nextLong());
    }

    /** Returns the scenario for a seed. The same seed always yields the same scenario. */
    static Scenario scenario(long seed) {
        return scenario(seed, EDITS, false);
    }

    /** Returns a scenario with that many edits. A shorter one of the same seed is its beginning. */
    public static Scenario scenario(long seed, int edits, boolean declared) {
        return new LongScenarios(seed).generate(edits, declared);
    }

    private Scenario generate(int edits, boolean declared) {
        TopologyShape shape = INITIAL_SHAPE
                .with("autolock", random.nextInt(3) == 0 ? "true" : "")
                .with("holder-data", declared ? "delta" : "");
        List<Operation> operations = new ArrayList<>(List.of(Operation.apply(shape)));
        for (int count = 0; count < edits; count++) {
            boolean disturbed = random.nextInt(5) < 2;
            if (disturbed) {
                operations.add(Operation.disturbance(random, shape));
            }
            shape = declared ? editedWithVolume(shape, count) : edited(shape);
            int kill = random.nextInt(10) < 3 ? -1 - random.nextInt(random.nextBoolean() ? 4 : 16) : 0;
            String faults =
                    !disturbed && random.nextInt(4) == 0 ? pick(FAULTS) + ",seed=" + random.nextInt(1_000_000) : "";
            operations.add(new Operation("apply", Operation.apply(shape).argument(), kill, faults));
            if (disturbed || !faults.isEmpty()) {
                operations.add(new Operation("repair", "", 0, ""));
            }
        }
        return new Scenario(operations);
    }

    private TopologyShape editedWithVolume(TopologyShape shape, int index) {
        int kind = index == FIRST_MOVE ? 0 : index == 2 * FIRST_MOVE ? 1 : random.nextInt(16);
        String holder = shape.setting("holder-data");
        List<String> others = shape.hosts().keySet().stream()
                .filter(host -> !host.equals(holder)
                        && shape.setting("availability-" + host).isEmpty())
                .toList();
        TopologyShape next = switch (kind) {
            case 0 -> shape.with("holder-data", pick(others)).with("where-db", "");
            case 1 -> VolumeScenarios.replacing(shape, holder);
            default -> shape;
        };
        // A swarm's only manager cannot be replaced.
        boolean possible = kind == 0
                || shape.managerCount() > 1
                || "worker".equals(shape.hosts().get(holder));
        return possible && !next.equals(shape) ? next : edited(shape);
    }

    private TopologyShape edited(TopologyShape shape) {
        while (true) {
            TopologyShape next = switch (random.nextInt(20)) {
                case 0 -> ReplacementScenarios.mutate(shape, random);
                case 1 -> shape.with("token", Integer.toString(random.nextInt(100)));
                case 2 -> shape.with("swarm_ca", Integer.toString(random.nextInt(100)));
                case 3 -> shape.with("order-web", pick(List.of("start-first", "stop-first")));
                case 4, 5, 6, 7, 8 -> CrowdedScenarios.withRandomChange(shape, random);
                case 9, 10, 11, 12, 13 -> shape.mutate(random);
                default -> placement.withRandomChange(shape);
            };
            if (!next.equals(shape) && isRunnable(next)) {
                return next;
            }
        }
    }

    private static boolean isRunnable(TopologyShape shape) {
        String web = shape.services().getOrDefault("web", "0");
        int tasks = web.equals("global") ? 2 : Integer.parseInt(web);
        return TopologyShape.NAMES.containsAll(shape.hosts().keySet())
                && (shape.hosts().size() == 4 || shape.hosts().size() == 5)
                && shape.managerCount() != 2
                && FIXED.stream().allMatch(key -> shape.setting(key).equals(INITIAL_SHAPE.setting(key)))
                && "1".equals(shape.services().get("db"))
                && shape.setting("volume-db").matches("\\w+")
                && shape.setting("volume-web").isEmpty()
                && shape.volumes().values().stream().allMatch(holder -> canHold(shape, holder))
                && tasks >= 2
                // A start-first update needs a node on which the port is free.
                && PlacementScenarios.isPlaceable(shape.withService("web", Integer.toString(tasks + 1)));
    }

    private static boolean canHold(TopologyShape shape, String host) {
        return shape.setting("volume-db").equals("data")
                && shape.hosts().containsKey(host)
                && shape.setting("availability-" + host).isEmpty()
                && PlacementScenarios.satisfies(shape, host, shape.setting("where-db"));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
