package io.skep.cli.view.plan;

import io.skep.plans.core.plan.Plan;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * The planned change to one output.
 *
 * @param action {@code no-op}, {@code create}, {@code update} or {@code delete}
 */
public record OutputChange(String name, String action, Value before, Value after) {

    /**
     * Returns the changes to the plan's outputs, followed by the outputs that are removed.
     *
     * @param priorOutputs the outputs after the last apply
     */
    public static List<OutputChange> of(Plan plan, SortedMap<String, Value> priorOutputs) {
        List<OutputChange> changes = new ArrayList<>();
        OutputComparison comparison = new OutputComparison(plan.lineage());
        plan.outputs().forEach((name, after) -> {
            Value before = priorOutputs.getOrDefault(name, Value.NOTHING);
            String action =
                    comparison.isEqual(before, after) ? "no-op" : before instanceof Value.Nothing ? "create" : "update";
            changes.add(new OutputChange(name, action, before, after));
        });
        priorOutputs.forEach((name, before) -> {
            if (!plan.outputs().containsKey(name)) {
                changes.add(new OutputChange(name, "delete", before, Value.NOTHING));
            }
        });
        return changes;
    }
}
