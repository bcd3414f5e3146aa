package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates scenarios in which many changes coincide, which is rare in {@link Scenario#random}.
 *
 * <p>Half of the swarms are autolocked. Each apply has up to four changes, including changes to the swarm's settings
 * and to the networks and configs that services use. Kill points are counted in state writes, because most other events
 * belong to engine installation.
 */
final class CrowdedScenarios {

    private static final int MAX_STATE_WRITES = 120;

    private CrowdedScenarios() {}

    /** Returns the scenario for a seed. The same seed always yields the same scenario. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TopologyShape shape = TopologyShape.random(random);
        if (random.nextBoolean()) {
            shape = shape.with("autolock", "true");
        }
        if (random.nextInt(4) == 0) {
            shape = shape.with("page", "1").with("mounted", "1");
        }
        List<Operation> operations = new ArrayList<>();
        for (int remaining = 2 + random.nextInt(2); remaining > 0; remaining--) {
            Operation template = Operation.random(random, shape);
            int killPoint = random.nextBoolean()
                    ? 0
                    : -1 - random.nextInt(random.nextBoolean() ? MAX_STATE_WRITES / 4 : MAX_STATE_WRITES);
            operations.add(new Operation(template.verb(), template.argument(), killPoint, template.faults()));
            for (int differences = 1 + random.nextInt(4); differences > 0; differences--) {
                shape = withRandomChange(shape, random);
            }
        }
        return new Scenario(operations);
    }

    static TopologyShape withRandomChange(TopologyShape shape, SplittableRandom random) {
        return switch (random.nextInt(12)) {
            case 0 -> shape.with("autolock", Boolean.toString(random.nextBoolean()));
            case 1 -> shape.with("task_history_limit", Integer.toString(1 + random.nextInt(2)));
            case 2 -> shape.with("mtu", random.nextBoolean() ? "1400" : "1450");
            case 3 -> shape.with("version", random.nextBoolean() ? "28.5" : "29.0");
            case 4 -> shape.with("page", Integer.toString(1 + random.nextInt(3)));
            case 5 -> random.nextBoolean() ? shape.with("subnet", "10.9.0.0/24") : shape.with("order", "start-first");
            default -> shape.mutate(random);
        };
    }
}
