package io.skep.cli.scenarios.invariants.commands;

import io.skep.cli.scenarios.harness.CommandRun;
import io.skep.cli.scenarios.harness.FleetSnapshot;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.Invariant;
import io.skep.cli.simulation.SimulationHarness;
import java.util.Map;
import java.util.Optional;

/**
 * A refused apply has changed nothing, and neither has a command whose exit code says so. {@code -strict} lets no hazard pass.
 */
public final class RefusalChangesNothing implements Invariant {

    private Optional<FleetSnapshot> previous = Optional.empty();

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        Optional<FleetSnapshot> before = previous;
        FleetSnapshot after = FleetSnapshot.of(harness.world());
        previous = Optional.of(after);
        if (!result.planDiagnostics().isEmpty() && result.operation().isUndisturbed()) {
            return before.flatMap(fleet -> FleetSnapshot.firstDifference(fleet.configuration(), after.configuration())
                            .or(() -> FleetSnapshot.firstDifference(fleet.condition(), after.condition())))
                    .map(change -> change + " was changed by an apply that was refused: " + result.planDiagnostics());
        }
        return result.command()
                .filter(run -> run.exitedWith(1, 4, 5, 8) || hasHazardUnderStrict(run))
                .flatMap(run -> findChange(run).map(change -> change + " was changed by " + run));
    }

    private static boolean hasHazardUnderStrict(CommandRun run) {
        // A hazard that a failed step reports could not have been refused.
        String beforeSteps = run.output().split("\"type\":\"apply_start\"", 2)[0];
        return run.arguments().contains("-strict") && beforeSteps.contains("\"risk\":\"");
    }

    private static Optional<String> findChange(CommandRun run) {
        return FleetSnapshot.firstDifference(
                        run.before().condition(), run.after().condition())
                .or(() -> FleetSnapshot.firstDifference(
                        Map.of("the volumes", run.before().data().keySet()),
                        Map.of("the volumes", run.after().data().keySet())))
                .or(() -> run.drained().stream().findFirst().map(host -> "the node of " + host))
                .or(() -> run.interrupted().stream().findFirst().map(host -> "the engine of " + host));
    }
}
