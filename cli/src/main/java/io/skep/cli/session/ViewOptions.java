package io.skep.cli.session;

import io.skep.cli.view.plan.PlanDetail;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** How much of a plan is shown: one of these, or everything. */
public final class ViewOptions {
    @ArgGroup(exclusive = true)
    private final One one = new One();

    static final class One {
        @Option(names = "--concise", description = "Show one line for each change.")
        private boolean concise;

        @Option(names = "--tree", description = "Show one line for each change, below the resource that it depends on.")
        private boolean tree;

        @Option(names = "--summary", description = "Show counts by kind, and what is destroyed.")
        private boolean summary;
    }

    public PlanDetail view() {
        if (one.concise) {
            return PlanDetail.CONCISE;
        }
        if (one.tree) {
            return PlanDetail.TREE;
        }
        return one.summary ? PlanDetail.SUMMARY : PlanDetail.FULL;
    }
}
