package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates scenarios in which hosts are replaced, nodes rejoin and engines are upgraded, often in the same apply. */
final class ReplacementScenarios {

    private static final TopologyShape INITIAL_SHAPE = TopologyShape.parse(
            "alpha=manager bravo=manager charlie=manager delta=worker echo=worker foxtrot=worker +web=3 :version=27.5");
    private static final int MAX_WRITES_BEFORE_KILL = 200;

    private ReplacementScenarios() {}

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TopologyShape shape = INITIAL_SHAPE.with("batch", Integer.toString(1 + random.nextInt(2)));
        List<Operation> operations = new ArrayList<>(List.of(Operation.apply(shape)));
        for (int remaining = 1 + random.nextInt(2); remaining > 0; remaining--) {
            for (int differences = 1 + random.nextInt(3); differences > 0; differences--) {
                shape = mutate(shape, random);
            }
            Operation template = Operation.random(random, shape);
            int kill = random.nextBoolean() ? 0 : -1 - random.nextInt(MAX_WRITES_BEFORE_KILL);
            operations.add(new Operation(template.verb(), template.argument(), kill, template.faults()));
        }
        return new Scenario(operations);
    }

    static TopologyShape mutate(TopologyShape shape, SplittableRandom random) {
        String image = random.nextBoolean() ? "debian-13" : "ubuntu-24.04";
        return switch (random.nextInt(6)) {
            case 0 -> shape.with("image-worker", image);
            case 1 -> shape.with("image-manager", image);
            case 2 -> shape.with("data_path-worker", "eth0");
            case 3 -> shape.with("version", random.nextBoolean() ? "28.5" : "29.0");
            case 4 -> TopologyShape.parse(shape.toString().replace("foxtrot=", "golf="));
            default -> TopologyShape.parse(shape.toString().replace("echo=worker", ""));
        };
    }
}
