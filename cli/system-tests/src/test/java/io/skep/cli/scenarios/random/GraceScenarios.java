package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.List;
import java.util.SplittableRandom;

/** Gives the services of other series a long {@code stop_grace_period}, so that their tasks take time to stop. */
final class GraceScenarios {

    /** The simulated tasks need more than the first period, and less than the second, which is beyond every time limit of a drain. */
    private static final List<String> PERIODS = List.of("45s", "10m");

    private GraceScenarios() {}

    /** Returns the scenario for a seed. The same seed always yields the same scenario. */
    static Scenario scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed).split();
        Scenario scenario = switch (Math.floorMod(seed, 6)) {
            case 0 -> Scenario.random(seed);
            case 1 -> PlacementScenarios.scenario(seed);
            case 2 -> VolumeScenarios.scenario(seed);
            case 3 -> ReplacementScenarios.scenario(seed);
            default -> CommandScenarios.scenario(seed);
        };
        String period = PERIODS.get(random.nextInt(PERIODS.size()));
        return new Scenario(scenario.operations().stream()
                .map(operation -> withPeriod(operation, period))
                .toList());
    }

    private static Operation withPeriod(Operation operation, String period) {
        if (!operation.verb().matches("apply|edit|save")) {
            return operation;
        }
        TopologyShape shape = TopologyShape.parse(operation.argument()).with("grace", period);
        return new Operation(operation.verb(), Operation.apply(shape).argument(), operation.kill(), operation.faults());
    }
}
