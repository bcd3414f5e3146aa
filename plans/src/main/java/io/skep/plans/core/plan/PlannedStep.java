package io.skep.plans.core.plan;

import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.Step;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A step together with its position in a plan.
 *
 * @param id unique in the plan, and the same for the same inputs
 * @param after the IDs of the steps that must complete before this one starts
 * @param settles whether this step completes its resource's change
 * @param doing the status that is stored for the resource when this step starts
 */
public record PlannedStep(String id, Step step, SortedSet<String> after, boolean settles, ResourceStatus doing) {
    public PlannedStep {
        after = Collections.unmodifiableSortedSet(new TreeSet<>(after));
    }
}
