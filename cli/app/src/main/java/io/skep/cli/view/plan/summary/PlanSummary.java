package io.skep.cli.view.plan.summary;

import io.skep.cli.view.brief.ShownChanges;
import io.skep.plans.core.deferral.Omissions;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import java.util.List;

/**
 * The number of resources that a plan adds, changes, destroys, forgets, imports and defers. A replaced resource counts as both
 * added and destroyed. Reading a data source is not counted.
 */
public record PlanSummary(int add, int change, int destroy, int forget, int imports, int deferred) {

    /** Counts the changes and imports of a plan. */
    public static PlanSummary of(Plan plan) {
        return of(plan, plan.changes());
    }

    /** Counts what a view shows. The default view counts the blocks that the user wrote, and the others count every resource. */
    public static PlanSummary shown(Plan plan, ResourceTypes types, PlanDetail detail) {
        return of(plan, detail == PlanDetail.SHORT ? new ShownChanges(plan, types).counted() : plan.changes());
    }

    private static PlanSummary of(Plan plan, List<Change> counted) {
        PlanSummary changes = of(counted, plan.omissions());
        return new PlanSummary(
                changes.add(),
                changes.change(),
                changes.destroy(),
                changes.forget(),
                plan.metadata().imports().size(),
                plan.omissions().deferred().size());
    }

    public static PlanSummary of(List<Change> changes, Omissions omissions) {
        int add = 0;
        int change = 0;
        int destroy = 0;
        int forget = 0;
        for (Change plannedChange : changes) {
            switch (plannedChange) {
                case Change.NoOp _ -> {}
                case Change.Create create -> add += create.isRead() ? 0 : 1;
                case Change.Update _ -> change++;
                case Change.Replace replace
                when replace.forgetsOld() -> {
                    add++;
                    forget++;
                }
                case Change.Replace replace when omissions.keepsOldInstance(replace) -> add++;
                case Change.Replace _ -> {
                    add++;
                    destroy++;
                }
                case Change.Delete _ -> destroy++;
                case Change.Forget _ -> forget++;
            }
        }
        return new PlanSummary(add, change, destroy, forget, /* imports= */ 0, /* deferred= */ 0);
    }

    /** Returns the summary of a plan, such as {@code 3 to add, 1 to change, 0 to destroy}. */
    public String plannedText() {
        return importPrefix(" to import") + add + " to add, " + change + " to change, " + destroy + " to destroy"
                + forgetSuffix(" to forget") + deferredSuffix();
    }

    /** Returns the summary of a completed apply, such as {@code 3 added, 1 changed, 0 destroyed}. */
    public String appliedText() {
        return importPrefix(" imported") + add + " added, " + change + " changed, " + destroy + " destroyed"
                + forgetSuffix(" forgotten") + deferredSuffix();
    }

    /** Returns the words that announce the end of an operation whose steps have all succeeded. */
    public String completion(String operation) {
        return operation + (deferred == 0 ? " complete!" : " finished in part.");
    }

    private String importPrefix(String label) {
        return imports == 0 ? "" : imports + label + ", ";
    }

    private String deferredSuffix() {
        return deferred == 0 ? "" : ", " + deferred + " deferred";
    }

    private String forgetSuffix(String label) {
        return forget == 0 ? "" : ", " + forget + label;
    }
}
