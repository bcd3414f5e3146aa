package io.skep.cli.impact;

import io.skep.cli.impact.PlanImpact.Drain;
import io.skep.cli.impact.PlanImpact.DrainPurpose;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sorts the drains of a plan into batches: a drain is in the batch after the last drain that it waits for. */
final class DrainOrder {

    private DrainOrder() {}

    /** Returns the batches. If {@code onlyNode}, the swarm has one node, which is not drained for a restart. */
    static List<List<Drain>> of(PlanIndex index, boolean onlyNode) {
        List<List<Drain>> batches = new ArrayList<>();
        Map<String, Integer> batchesBegun = new HashMap<>();
        Set<Address> drained = new HashSet<>();
        for (PlannedStep planned : index.plan().steps()) {
            int begun = planned.predecessors().stream()
                    .mapToInt(id -> batchesBegun.getOrDefault(id, 0))
                    .max()
                    .orElse(0);
            Optional<DrainPurpose> purpose =
                    purpose(planned, index).filter(found -> !onlyNode || found != DrainPurpose.RESTART);
            if (purpose.isPresent() && drained.add(planned.step().address())) {
                if (begun == batches.size()) {
                    batches.add(new ArrayList<>());
                }
                Address node = planned.step().address();
                batches.get(begun).add(new Drain(node, purpose.get(), PlanIndex.isManager(index.before(node))));
                begun++;
            }
            batchesBegun.put(planned.id(), begun);
        }
        batches.forEach(batch -> batch.sort(Comparator.comparing(Drain::node)));
        return batches;
    }

    private static Optional<DrainPurpose> purpose(PlannedStep planned, PlanIndex index) {
        Change change = index.change(planned.step().address());
        return switch (PlanIndex.unwrap(planned)) {
            case DrainForUpgrade _ -> Optional.of(DrainPurpose.RESTART);
            case DrainNode _ ->
                Optional.of(change instanceof Change.Replace ? DrainPurpose.REPLACE : DrainPurpose.REMOVE);
            case ApplyNodeSettings _ when setsAvailabilityToDrain(change) -> Optional.of(DrainPurpose.AVAILABILITY);
            default -> Optional.empty();
        };
    }

    private static boolean setsAvailabilityToDrain(Change change) {
        return change instanceof Change.Update update
                && update.differences().stream()
                        .anyMatch(difference -> difference.path().equals("availability")
                                && difference.after().equals(Values.text("drain")));
    }
}
