package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.scenarios.invariants.FleetDifferences.Unmade;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.deferral.Deferral;
import io.skep.plans.core.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Guarantee 24: while the managers have a quorum, a host that does not answer blocks only the changes that need it. No
 * run leaves a change out without saying so. What was left out is read from the fleet, and only then looked up in the plan.
 */
public final class WorkGoesOn implements Invariant {

    private final FleetDifferences.Tracker differences = new FleetDifferences.Tracker();

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        List<Unmade> unmade = differences.after(harness, result);
        if (!result.operation().verb().equals("apply")) {
            return Optional.empty();
        }
        Set<String> silent = harness.disturbances().silentHosts();
        return findBlocked(silent, result, unmade).or(() -> findUnnamed(result, unmade));
    }

    private static Optional<String> findBlocked(Set<String> silent, TrialResult result, List<Unmade> unmade) {
        if (silent.isEmpty()
                || !result.operation().isUndisturbed()
                || AdviceWorks.advisedConsent(result).isPresent()) {
            return Optional.empty();
        }
        if (!result.isComplete()) {
            return Optional.of("the apply beside " + silent + " failed: " + GoalReached.describeFailure(result));
        }
        return unmade.stream()
                .filter(change ->
                        !change.needsSilentHost() && !result.operation().isPartial())
                .findFirst()
                .map(change -> change.address() + " " + change.detail() + ", although it does not need " + silent);
    }

    private static List<String> namedAsLeftOut(Plan plan) {
        return Stream.concat(
                        plan.omissions().deferred().stream().map(Deferral::change),
                        plan.omissions().unselected().stream())
                .map(change -> change.address().toString())
                .toList();
    }

    private static Optional<String> findUnnamed(TrialResult result, List<Unmade> unmade) {
        if (!result.isComplete()) {
            return Optional.empty();
        }
        List<String> named = namedAsLeftOut(result.plan().orElseThrow());
        return unmade.stream()
                .filter(change -> named.stream().noneMatch(address -> address.matches(change.address())))
                .findFirst()
                .map(change ->
                        change.address() + " " + change.detail() + ", but the plan names as left out only " + named);
    }
}
