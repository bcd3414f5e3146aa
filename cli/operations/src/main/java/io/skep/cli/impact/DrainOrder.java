package io.skep.cli.impact;

import io.skep.cli.impact.PlanImpact.Drain;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.NodeSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Sorts the drains of a plan into batches: a drain is in the batch after the last drain that it waits for. */
final class DrainOrder {

    private DrainOrder() {}

    /**
     * Returns the batches in the order in which they are drained.
     *
     * @param onlyNode whether the swarm has only one node, which is not drained for a restart
     */
    static List<List<Drain>> of(PlanIndex index, boolean onlyNode) {
        List<List<Drain>> batches = new ArrayList<>();
        // By step ID: how many batches have begun once that step has run. A drain that waits for the step goes into the
        // batch with that index, or a later one.
        Map<String, Integer> batchesBegun = new HashMap<>();
        Set<Address> drained = new HashSet<>();
        for (PlannedStep planned : index.plan().steps()) {
            int begun = planned.predecessors().stream()
                    .mapToInt(id -> batchesBegun.getOrDefault(id, 0))
                    .max()
                    .orElse(0);
            Optional<DrainPurpose> purpose =
                    purpose(planned).filter(found -> !onlyNode || found != DrainPurpose.RESTART);
            if (purpose.isPresent() && drained.add(planned.step().address())) {
                if (begun == batches.size()) {
                    batches.add(new ArrayList<>());
                }
                Address node = planned.step().address();
                batches.get(begun)
                        .add(new Drain(
                                node,
                                purpose.get(),
                                NodeSpec.of(index.before(node)).isManager()));
                begun++;
            }
            batchesBegun.put(planned.id(), begun);
        }
        batches.forEach(batch -> batch.sort(Comparator.comparing(Drain::node)));
        return batches;
    }

    private static Optional<DrainPurpose> purpose(PlannedStep planned) {
        return planned.effects().stream()
                .flatMap(effect ->
                        effect instanceof Effect.DrainsNode drain ? Stream.of(drain.purpose()) : Stream.empty())
                .findFirst();
    }
}
