package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates releases of a built image, before each of which an engine is frozen or stopped. */
public final class DeadEngineScenarios {
    private static final Path CONTEXT =
            Path.of(System.getProperty("skep.home"), "cli/system-tests/src/test/resources/release-context");

    /** The image of the setting {@code release}. */
    public static final String BUILT_IMAGE =
            "image \"app\" {\n  context = \"" + CONTEXT + "\"\n  args = { RELEASE = \"%s\" }\n}\n";

    private static final String CLUSTER = "alpha=manager bravo=manager charlie=manager delta=worker +web=4 :release=1";

    private final SplittableRandom random;

    private DeadEngineScenarios(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns the scenario for a seed, which is deterministic. */
    static Scenario scenario(long seed) {
        return new DeadEngineScenarios(seed).generate();
    }

    private Scenario generate() {
        TopologyShape shape = TopologyShape.parse(CLUSTER
                + pick("", " echo=worker")
                + pick("", " +every=global")
                + pick("", " +db=1 :volume-db=data :holder-data=delta")
                + pick("", " :order-web=start-first")
                + pick("", "", " :host_settings=1"));
        List<Operation> operations = new ArrayList<>(List.of(Operation.apply(shape)));
        int lastRelease = 2 + random.nextInt(2);
        for (int release = 2; release <= lastRelease; release++) {
            String victim = pick(shape.hosts().keySet().toArray(String[]::new));
            operations.add(new Operation(pick("freeze", "halt"), victim, 0, ""));
            shape = withFurtherEdit(shape.with("release", Integer.toString(release)), release);
            if (random.nextInt(3) == 0) {
                operations.add(new Operation("apply", Operation.apply(shape).argument(), -1 - random.nextInt(8), ""));
            }
            operations.add(Operation.apply(shape));
        }
        return new Scenario(operations);
    }

    private TopologyShape withFurtherEdit(TopologyShape shape, int release) {
        return switch (random.nextInt(6)) {
            case 0 -> shape.with("token", Integer.toString(release));
            case 1 -> shape.with("size", "size" + release);
            case 2 -> shape.with("version", "29.0");
            default -> shape;
        };
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
