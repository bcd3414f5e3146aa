package io.skep.cli.view.plan;

import io.skep.plans.core.model.Change;
import java.util.List;

/** Renders the number of changes in each resource group, for plans that are too long to read in full. */
final class PlanCounts {
    private PlanCounts() {}

    static void write(List<Change> nonDestroying, StringBuilder out) {
        ResourceGroup.groupChanges(nonDestroying).forEach((group, changes) -> {
            PlanSummary summary = PlanSummary.of(changes);
            out.append(String.format("  %-20s %s%n", group.title(), summary.plannedText()));
        });
        out.append('\n');
    }
}
