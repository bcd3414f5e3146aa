package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates releases of the service web that are rolled back, also by a command that is killed, and beside a silent host. */
final class RollbackScenarios {
    private static final String CLUSTER =
            "alpha=manager bravo=manager charlie=manager delta=worker +web=3 :token=1 :page=1";
    private static final String ROLLBACK = "rollback web -auto-approve";

    private final SplittableRandom random;
    private final List<Operation> operations = new ArrayList<>();

    private RollbackScenarios(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns the scenario for a seed, which is deterministic. It ends with a release, so that nothing is held. */
    static Scenario scenario(long seed) {
        return new RollbackScenarios(seed).generate();
    }

    private Scenario generate() {
        TopologyShape shape =
                TopologyShape.parse(CLUSTER + pick("", " :order=start-first") + pick("", " :keep_image=true"));
        operations.add(Operation.apply(shape));
        int lastRelease = 2 + random.nextInt(2);
        for (int release = 2; release <= lastRelease; release++) {
            shape = released(shape, release);
            operations.add(Operation.apply(shape));
            if (release == lastRelease || random.nextBoolean()) {
                rollBack(shape);
            }
        }
        operations.add(Operation.apply(shape.with("tag-web", "9")));
        return new Scenario(operations);
    }

    private TopologyShape released(TopologyShape shape, int release) {
        String number = Integer.toString(release);
        return shape.with(pick("tag-web", "token", "page"), number).with(pick("tag-web", "token", "page"), number);
    }

    private void rollBack(TopologyShape shape) {
        String silent = pick("", "", "charlie", "delta");
        if (!silent.isEmpty()) {
            operations.add(Operation.event(pick("down", "isolate"), silent));
        }
        switch (random.nextInt(4)) {
            case 0 -> operations.add(new Operation("skep", ROLLBACK, -1 - random.nextInt(8), ""));
            case 1 -> operations.add(new Operation("skep", ROLLBACK, 1 + random.nextInt(12), ""));
            case 2 -> operations.add(new Operation("skep", ROLLBACK, 0, "lose=0.1,seed=" + random.nextInt(1_000_000)));
            default -> operations.add(Operation.command(ROLLBACK));
        }
        operations.add(Operation.command(ROLLBACK));
        operations.add(Operation.apply(shape));
        if (!silent.isEmpty()) {
            operations.add(Operation.event("return", silent));
        }
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
