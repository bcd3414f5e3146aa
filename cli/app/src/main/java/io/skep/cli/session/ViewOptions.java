package io.skep.cli.session;

import io.skep.cli.view.plan.summary.PlanDetail;
import io.skep.plans.failure.UserError;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The mutually exclusive options that select how much of a plan is shown. They are no {@code ArgGroup}, because
 * {@link SessionFlags} could not hide a group's options.
 */
public final class ViewOptions {
    @Option(
            names = "--full",
            description = "Show every resource on its own, with its defaults, and shorten no list of the impact.")
    private boolean full;

    @Option(names = "--concise", description = "Show one line for each change.")
    private boolean concise;

    @Option(names = "--tree", description = "Show one line for each change, below the resource that it depends on.")
    private boolean tree;

    @Option(
            names = "--summary",
            description = "Show change counts by resource type, and list the resources to destroy.")
    private boolean summary;

    public PlanDetail planDetail() {
        requireAtMostOne();
        if (full) {
            return PlanDetail.FULL;
        }
        if (concise) {
            return PlanDetail.CONCISE;
        }
        if (tree) {
            return PlanDetail.TREE;
        }
        return summary ? PlanDetail.SUMMARY : PlanDetail.SHORT;
    }

    private void requireAtMostOne() {
        if (Stream.of(full, concise, tree, summary).filter(isSet -> isSet).count() > 1) {
            throw new UserError(
                    "--full, --concise, --tree and --summary are mutually exclusive. Specify only one of them.");
        }
    }
}
