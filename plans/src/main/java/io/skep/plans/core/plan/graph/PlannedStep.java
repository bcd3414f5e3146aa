package io.skep.plans.core.plan.graph;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A step together with its position in a plan.
 *
 * @param id unique in the plan, and the same for the same inputs
 * @param predecessors the IDs of the steps that must complete before this one starts
 * @param completesChange whether this step completes its resource's change
 * @param status the status that is stored for the resource when this step starts
 * @param effects what the step declared when it was planned
 */
public record PlannedStep(
        String id,
        Step step,
        @JsonProperty("after") SortedSet<String> predecessors,
        @JsonProperty("settles") boolean completesChange,
        @JsonProperty("doing") ResourceStatus status,
        List<Effect> effects) {
    public PlannedStep {
        predecessors = Collections.unmodifiableSortedSet(new TreeSet<>(predecessors));
        effects = List.copyOf(effects);
    }

    public PlannedStep withEffects(List<Effect> declared) {
        return new PlannedStep(id, step, predecessors, completesChange, status, declared);
    }
}
