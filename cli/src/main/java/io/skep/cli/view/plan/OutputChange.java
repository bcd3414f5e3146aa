package io.skep.cli.view.plan;

import io.skep.plans.core.plan.Plan;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * What a plan makes of one output.
 *
 * @param action {@code no-op}, {@code create}, {@code update} or {@code delete}
 */
record OutputChange(String name, String action, Value before, Value after) {

    /** Those of the plan's outputs, then of the ones that go; {@code known} are the outputs after the last apply. */
    static List<OutputChange> of(Plan plan, SortedMap<String, Value> known) {
        List<OutputChange> changes = new ArrayList<>();
        OutputComparison same = new OutputComparison(plan.lineage());
        plan.outputs().forEach((name, after) -> {
            Value old = known.getOrDefault(name, Value.NOTHING);
            String action = same.same(old, after) ? "no-op" : old instanceof Value.Nothing ? "create" : "update";
            changes.add(new OutputChange(name, action, old, after));
        });
        known.forEach((name, old) -> {
            if (!plan.outputs().containsKey(name)) {
                changes.add(new OutputChange(name, "delete", old, Value.NOTHING));
            }
        });
        return changes;
    }
}
