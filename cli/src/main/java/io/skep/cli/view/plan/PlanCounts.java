package io.skep.cli.view.plan;

import io.skep.plans.core.model.Change;
import java.util.List;

/** The changes of a plan counted by kind, for plans too long to read. */
final class PlanCounts {
    private PlanCounts() {}

    static void write(List<Change> kept, StringBuilder out) {
        ResourceGroup.sorted(kept).forEach((group, changes) -> {
            PlanSummary summary = PlanSummary.of(changes);
            out.append(String.format("  %-20s %s%n", group.title(), summary.text()));
        });
        out.append('\n');
    }
}
