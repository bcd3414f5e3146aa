package io.skep.cli.scenarios.invariants;

import io.skep.cli.scenarios.harness.LossMonitor;
import io.skep.cli.scenarios.harness.LossMonitor.Asset;
import io.skep.cli.scenarios.harness.LossMonitor.Disappearance;
import io.skep.cli.scenarios.harness.TrialResult;
import io.skep.cli.simulation.SimulationHarness;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.DeposedStep;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Guarantee 22: what is lost for good goes last, unless a later step needs it gone, and never after a step of that apply has failed. A
 * teardown is exempt. The {@link LossMonitor} tells what was lost, and when.
 */
public final class LossesGoLast implements Invariant {

    @Override
    public Optional<String> findViolation(SimulationHarness harness, TrialResult result) {
        return result.plan()
                .filter(plan -> !isTeardown(plan, result))
                .flatMap(plan -> harness.losses().disappearances().stream()
                        .filter(gone -> isLostForGood(gone.asset(), plan) && !mayBeFault(gone.asset(), result))
                        .flatMap(loss -> judge(loss, plan).stream())
                        .findFirst());
    }

    /** Describes why a loss came at the wrong time, or returns empty if it did not. */
    private static Optional<String> judge(Disappearance loss, Plan plan) {
        String lost = loss.asset() + " was lost in " + loss.step();
        if (!loss.failed().isEmpty()) {
            return Optional.of(lost + " after the failure of " + loss.failed());
        }
        List<String> unfinished = stepsThatCreateOrUpdate(plan).stream()
                .filter(step -> !step.equals(loss.step()) && !loss.completed().contains(step))
                .toList();
        return unfinished.isEmpty() || !Collections.disjoint(unfinished, stepsThatWaitFor(loss.step(), plan))
                ? Optional.empty()
                : Optional.of(lost + " before " + unfinished + ", none of which waits for it");
    }

    private static boolean isTeardown(Plan plan, TrialResult result) {
        return plan.desired().isEmpty()
                || result.shape()
                        .filter(shape -> !shape.setting("destroy").isEmpty())
                        .isPresent();
    }

    /** A service or a secret that the topology keeps comes back as it was. A machine's disks and a volume's data do not. */
    private static boolean isLostForGood(Asset asset, Plan plan) {
        return !Set.of(Kinds.SERVICE, Kinds.SECRET).contains(asset.kind())
                || plan.desired().keySet().stream()
                        .noneMatch(address ->
                                address.is(asset.kind()) && address.dashedName().equals(asset.name()));
    }

    /** The fault {@code gone} deletes a machine in the middle of any step, with all that only that machine has. */
    private static boolean mayBeFault(Asset asset, TrialResult result) {
        return result.operation().faults().contains("gone") && !asset.kind().equals(LossMonitor.PROVIDER_OBJECT);
    }

    private static List<String> stepsThatCreateOrUpdate(Plan plan) {
        Set<Address> staying = plan.changes().stream()
                .filter(change -> change instanceof Change.Create
                        || change instanceof Change.Update
                        || change instanceof Change.Replace)
                .map(Change::address)
                .collect(Collectors.toSet());
        return plan.steps().stream()
                .filter(planned -> !(planned.step() instanceof DeposedStep)
                        && staying.contains(planned.step().address()))
                .map(PlannedStep::id)
                .toList();
    }

    private static Set<String> stepsThatWaitFor(String first, Plan plan) {
        Set<String> waiting = new HashSet<>(Set.of(first));
        for (int known = 0; known < waiting.size(); ) {
            known = waiting.size();
            for (PlannedStep step : plan.steps()) {
                if (!Collections.disjoint(step.predecessors(), waiting)) {
                    waiting.add(step.id());
                }
            }
        }
        return waiting;
    }
}
