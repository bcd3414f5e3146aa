package io.skep.cli.scenarios.invariants;

import io.skep.cli.impact.PlanImpact;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.state.RunFinding;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An apply's read-back raises no false alarm. {@link ImpactIsUpperBound} shows that nothing exceeds the impact, so the read-back must not
 * say so either, and a complete apply leaves nothing out of service but the services that its plan could not place.
 */
public final class NoFalseAlarm implements Invariant {

    /** A host that reboots or vanishes during an apply does restart or go down, and the read-back says no more than that. */
    private static final Pattern HOST_FAULTS = Pattern.compile("reboot|gone");

    @Override
    public Optional<String> findViolation(SimulationHarness harness, SimulationHarness.RunResult result) {
        if (HOST_FAULTS.matcher(result.operation().faults()).find()) {
            return Optional.empty();
        }
        return result.applyResult().stream()
                .flatMap(applied -> applied.findings().stream())
                .filter(finding -> isFalse(finding, harness, result))
                .findFirst()
                .map(finding -> "the read-back reports " + finding);
    }

    private static boolean isFalse(RunFinding finding, SimulationHarness harness, SimulationHarness.RunResult result) {
        return switch (finding.verdict()) {
            case UNPLANNED -> true;
            case UNMET -> result.isComplete() && !isUnplaceable(finding, result);
            case HELD_BACK -> result.isComplete();
            case UNREAD -> harness.isFaultFree() && finding.name().isEmpty();
            case PLANNED, UNRELATED -> false;
        };
    }

    private static boolean isUnplaceable(RunFinding finding, SimulationHarness.RunResult result) {
        return finding.kind() == RunFinding.Thing.SERVICE
                && PlanImpact.of(result.plan().orElseThrow()).unplaceable().stream()
                        .anyMatch(service -> service.dashedName().equals(finding.name()));
    }
}
