package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import java.util.Optional;

/**
 * Guarantee 28: without specific consent, no command leaves a service with less of its data than it had, or starts a second writer
 * on a volume that had one. That holds for undeclared and anonymous volumes too, and across renames.
 */
public final class DataStays implements Invariant {

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        harness.data().check(result.operation().verb());
        boolean isWhole = result.plan()
                .filter(plan -> plan.omissions().deferred().isEmpty())
                .isPresent();
        if (result.isComplete() && isWhole && !result.operation().isPartial()) {
            harness.data().completeApply();
        }
        return harness.data().violation();
    }
}
