package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.List;
import java.util.SplittableRandom;

/** Generates scenarios in which a topology requests something impossible, or a host breaks without going down. */
final class MisconfigurationScenarios {
    private static final TopologyShape INITIAL_SHAPE = TopologyShape.parse(
            "alpha=manager bravo=manager charlie=manager delta=worker echo=worker +web=3 :version=27.5");

    private MisconfigurationScenarios() {}

    /** Returns the scenario for a seed, which is deterministic. Its last topology is one that can be applied. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TopologyShape valid = INITIAL_SHAPE.with("batch", Integer.toString(1 + random.nextInt(2)));
        TopologyShape invalid =
                random.nextBoolean() ? valid.with("version", "28.5") : valid.with("data_path-worker", "eth0");
        String role = random.nextBoolean() ? "worker" : "manager";
        switch (random.nextInt(4)) {
            case 0 -> invalid = invalid.with("version", "28.99");
            case 1 -> invalid = invalid.with("data_path-" + role, "192.168.77.0/24");
            case 2 -> invalid = invalid.with("data_path-" + role, "eth7");
            default -> {
                valid = valid.with("restart", "none");
                invalid = invalid.with("restart", "none");
            }
        }
        List<String> hosts = List.copyOf(INITIAL_SHAPE.hosts().keySet());
        Operation damage =
                new Operation(random.nextBoolean() ? "crash" : "flush", hosts.get(random.nextInt(hosts.size())), 0, "");
        return new Scenario(List.of(Operation.apply(valid), Operation.apply(invalid), Operation.apply(valid), damage));
    }
}
