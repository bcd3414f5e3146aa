package io.skep.cli.simulated;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates scenarios with disruptions during an apply, whereas {@link Scenario#random} causes them only between
 * applies: hosts are destroyed, disks fill up, leaders change and clocks jump. In half of the cases, a {@link Rival}
 * has saved a plan, keeps trying to apply it meanwhile, and applies it afterward.
 */
final class Stormy {

    private static final List<String> RATES = List.of(
            "gone=0.005",
            "gone=0.02",
            "disk=0.02",
            "leader=0.2",
            "skew=0.05",
            "leader=0.1,lose=0.03,cut=0.03",
            "gone=0.003,disk=0.003,leader=0.05,skew=0.01,reboot=0.003");

    private Stormy() {}

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Shape shape = Shape.random(random);
        List<Operation> operations = new ArrayList<>();
        if (random.nextBoolean()) {
            operations.add(Operation.apply(shape));
        }
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            boolean rivalled = random.nextBoolean();
            if (rivalled) {
                operations.add(
                        new Operation("save", shape.changed(random).toString().strip(), 0, ""));
            }
            shape = shape.changed(random);
            Operation usual = Operation.random(random, shape);
            String faults = RATES.get(random.nextInt(RATES.size())) + ",seed=" + random.nextInt(1_000_000);
            operations.add(new Operation(usual.verb(), usual.what(), usual.kill(), faults));
            if (rivalled) {
                operations.add(new Operation("saved", "", 0, ""));
            }
        }
        return new Scenario(operations);
    }
}
