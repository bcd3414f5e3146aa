package io.skep.plans.core.apply;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.state.RunFinding;
import java.util.List;

/** Finds out what an apply really did, by reading what it touches before its first step and after its last. */
public interface ReadBack {

    /** Reads nothing and finds nothing. */
    ReadBack NONE = (_, _) -> _ -> List.of();

    /**
     * How far the steps of an apply got.
     *
     * @param started the steps that may have changed something, whether or not they completed
     */
    record Reach(List<PlannedStep> started, List<PlannedStep> completed, List<PlannedStep> notStarted) {

        public boolean isComplete() {
            return notStarted.isEmpty() && completed.size() == started.size();
        }
    }

    /** What was there before the first step. */
    interface Baseline {

        /** Reads the same things again, and returns what differs or is out of service. */
        List<RunFinding> compare(Reach reach) throws InterruptedException;
    }

    /** Reads what the plan's steps will touch. The context stays in use: its outputs change as the steps run. */
    Baseline readBaseline(Plan plan, ReadContext context) throws InterruptedException;

    /** Returns the findings that follow from the steps alone, for when reading back has failed. */
    default List<RunFinding> presume(Reach reach) {
        return List.of();
    }
}
