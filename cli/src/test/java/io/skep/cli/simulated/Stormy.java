package io.skep.cli.simulated;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Scenarios in which what {@link Scenario#random} lets happen between applies happens during them: hosts are destroyed, disks fill, leaders
 * change, clocks jump. In half of them a {@link Rival} has saved a plan, tries it all the while, and applies it afterwards.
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

    /** The scenario of a seed: always the same. */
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
