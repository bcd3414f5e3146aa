package io.skep.plans.core.apply;

import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * A queue of the steps that are ready to run: their predecessors have completed, and no running step has the same
 * target. Steps earlier in the plan go first. Not thread-safe.
 */
final class StepQueue {
    private final List<PlannedStep> steps;
    private final Map<String, Integer> remainingPredecessors = new HashMap<>();
    private final Map<String, List<Integer>> successors = new HashMap<>();
    /** Indexes of steps that may be next for their target. Outdated entries are discarded when they are taken. */
    private final PriorityQueue<Integer> candidates = new PriorityQueue<>();

    private final Map<Address, PriorityQueue<Integer>> readyByTarget = new HashMap<>();
    private final Set<Address> busyTargets = new HashSet<>();

    StepQueue(List<PlannedStep> steps) {
        this.steps = steps;
        for (int index = 0; index < steps.size(); index++) {
            PlannedStep step = steps.get(index);
            remainingPredecessors.put(step.id(), step.predecessors().size());
            for (String predecessor : step.predecessors()) {
                successors.computeIfAbsent(predecessor, _ -> new ArrayList<>()).add(index);
            }
            if (step.predecessors().isEmpty()) {
                offer(index);
            }
        }
    }

    /**
     * Removes and returns the next ready step. No other step with the same target is returned until {@link #release} is
     * called.
     */
    Optional<PlannedStep> take() {
        while (!candidates.isEmpty()) {
            int index = candidates.remove();
            Address target = target(index);
            PriorityQueue<Integer> queue = readyStepsFor(target);
            if (!busyTargets.contains(target) && !queue.isEmpty() && queue.peek() == index) {
                queue.remove();
                busyTargets.add(target);
                return Optional.of(steps.get(index));
            }
        }
        return Optional.empty();
    }

    /** Frees the target of a step that has ended, whether or not it succeeded. */
    void release(PlannedStep step) {
        Address target = step.step().target();
        busyTargets.remove(target);
        PriorityQueue<Integer> queue = readyStepsFor(target);
        if (!queue.isEmpty()) {
            candidates.add(queue.peek());
        }
    }

    /** Marks a step as completed. Each successor that has no other unfinished predecessor becomes ready. */
    void markCompleted(PlannedStep step) {
        for (int index : successors.getOrDefault(step.id(), List.of())) {
            PlannedStep successor = steps.get(index);
            if (remainingPredecessors.merge(successor.id(), -1, Integer::sum) == 0) {
                offer(index);
            }
        }
    }

    private void offer(int index) {
        readyStepsFor(target(index)).add(index);
        candidates.add(index);
    }

    private Address target(int index) {
        return steps.get(index).step().target();
    }

    private PriorityQueue<Integer> readyStepsFor(Address target) {
        return readyByTarget.computeIfAbsent(target, _ -> new PriorityQueue<>());
    }
}
