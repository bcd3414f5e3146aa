package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Only what others did is drift. Until something outside skep has changed a host, no plan reports any, whatever edits,
 * commands, kills and failed requests came before.
 */
public final class NoFalseDrift implements Invariant {
    private static final Set<String> OUTSIDE_EVENTS =
            Set.of("vanish", "reboot", "crash", "freeze", "halt", "flush", "disk", "down", "isolate");
    private static final Pattern HOST_FAULTS = Pattern.compile("reboot|gone|disk");

    private boolean changedOutside;

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        changedOutside |= OUTSIDE_EVENTS.contains(result.operation().verb())
                || HOST_FAULTS.matcher(result.operation().faults()).find();
        return result.plan()
                .filter(_ -> !changedOutside)
                .map(Plan::drift)
                .flatMap(drift -> drift.stream().findFirst())
                .map(change -> "the plan reports drift of " + change.address() + ": "
                        + (change instanceof Change.Update update ? update.differences() : "it is gone"));
    }
}
