package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.CompetingProcess;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates scenarios with disruptions during an apply, whereas {@link Scenario#random} causes them only between
 * applies: hosts are destroyed, disks fill up, leaders change and clocks jump. In half of the cases, a {@link CompetingProcess}
 * has saved a plan, keeps trying to apply it meanwhile, and applies it afterward.
 */
final class StormyScenarios {

    private static final List<String> FAULT_RATES = List.of(
            "gone=0.005",
            "gone=0.02",
            "disk=0.02",
            "leader=0.2",
            "skew=0.05",
            "leader=0.1,lose=0.03,cut=0.03",
            "gone=0.003,disk=0.003,leader=0.05,skew=0.01,reboot=0.003");

    private StormyScenarios() {}

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TopologyShape shape = TopologyShape.random(random);
        List<Operation> operations = new ArrayList<>();
        if (random.nextBoolean()) {
            operations.add(Operation.apply(shape));
        }
        for (int remaining = 1 + random.nextInt(2); remaining > 0; remaining--) {
            boolean hasCompetitor = random.nextBoolean();
            if (hasCompetitor) {
                operations.add(
                        new Operation("save", shape.mutate(random).toString().strip(), 0, ""));
            }
            shape = shape.mutate(random);
            Operation template = Operation.random(random, shape);
            String faults = FAULT_RATES.get(random.nextInt(FAULT_RATES.size())) + ",seed=" + random.nextInt(1_000_000);
            operations.add(new Operation(template.verb(), template.argument(), template.kill(), faults));
            if (hasCompetitor) {
                operations.add(new Operation("saved", "", 0, ""));
            }
        }
        return new Scenario(operations);
    }
}
