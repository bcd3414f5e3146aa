package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Generates scenarios whose edits drop a machine, a volume, a service and a secret while they add others. Many of the applies fail. */
final class LossScenarios {

    private static final TopologyShape INITIAL_SHAPE = TopologyShape.parse(
            "alpha=manager bravo=worker delta=worker +db=1 +web=2 :volume-db=data :holder-data=bravo :token=1 :page=1");

    /** The steps at which the faults begin. Each belongs to a create or an update. */
    private static final List<String> AIMS =
            List.of("", "CreateHost", "JoinNode", "Service", "CreateContent", "Volume");

    private LossScenarios() {}

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        TopologyShape shape = INITIAL_SHAPE.with("mounted", "1").with("objects", random.nextBoolean() ? "1" : "");
        List<Operation> operations = new ArrayList<>(List.of(Operation.apply(shape)));
        for (int edit = 2; edit <= 3; edit++) {
            shape = edited(shape, random).with("page", Integer.toString(edit)).with("mounted", Integer.toString(edit));
            operations.add(random.nextInt(3) == 0 ? Operation.apply(shape) : failing(shape, random));
        }
        operations.add(Operation.apply(shape));
        return new Scenario(operations);
    }

    private static TopologyShape edited(TopologyShape shape, SplittableRandom random) {
        TopologyShape next = new TopologyShape(
                new TreeMap<>(shape.hosts()), new TreeMap<>(shape.services()), new TreeMap<>(shape.settings()));
        if (random.nextInt(3) > 0) {
            String worker = next.hosts().remove("delta", "worker") ? "echo" : "delta";
            next.hosts().remove("echo");
            next.hosts().put(worker, "worker");
        }
        if (random.nextInt(3) > 0) {
            String service = next.services().remove("web", "2") ? "api" : "web";
            next.services().remove("api");
            next.services().put(service, "2");
        }
        if (random.nextInt(3) > 0) {
            String old = next.setting("volume-db");
            String volume = old.equals("data") ? "logs" : "files";
            next = next.with("holder-" + old, "")
                    .with("holder-" + volume, "bravo")
                    .with("volume-db", volume);
        }
        return random.nextBoolean() ? next.with("token", next.setting("token").isEmpty() ? "2" : "") : next;
    }

    private static Operation failing(TopologyShape shape, SplittableRandom random) {
        if (!shape.setting("objects").isEmpty() && random.nextBoolean()) {
            return Operation.apply(
                    shape.with("reject", "record-" + shape.hosts().lastKey()));
        }
        String aimed = Operation.apply(shape.with("aim", AIMS.get(random.nextInt(AIMS.size()))))
                .argument();
        return new Operation("apply", aimed, 0, "fail=0.3,seed=" + random.nextInt(1_000_000));
    }
}
