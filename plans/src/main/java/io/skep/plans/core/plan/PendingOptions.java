package io.skep.plans.core.plan;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.plan.selection.AddressMatcher;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * Computes the {@code -target}, {@code -replace} and {@code -lost} options of the command that resumes a failed or interrupted apply.
 * The resumed apply must finish the remaining work, and must not repeat a replacement that is done.
 *
 * @param after the state after the apply
 */
public record PendingOptions(Plan plan, State after, List<String> completedSteps) {

    /**
     * Returns the original targets that still match a resource. If none does, returns the resources of the unfinished
     * steps, because a command without targets would plan everything.
     */
    public List<String> targets() {
        SortedMap<String, SortedSet<Address>> targets =
                plan.metadata().selection().targets();
        List<String> left = targets.entrySet().stream()
                .filter(target -> target.getValue().stream().anyMatch(this::exists))
                .map(Map.Entry::getKey)
                .toList();
        if (targets.isEmpty() || !left.isEmpty()) {
            return left;
        }
        List<String> unfinished = plan.steps().stream()
                .filter(step -> !completedSteps.contains(step.id()))
                .map(step -> step.step().address())
                .filter(this::exists)
                .map(Address::toString)
                .distinct()
                .toList();
        return unfinished.isEmpty() ? List.copyOf(targets.keySet()) : unfinished;
    }

    /** Returns whether the resumed apply still needs {@code -lost} for a host. Its successor answers, so it must not. */
    public boolean isStillLost(Address host) {
        return plan.steps().stream()
                .filter(step -> step.step().address().equals(host) && step.status() == ResourceStatus.REMOVING)
                .noneMatch(step -> completedSteps.contains(step.id()));
    }

    private boolean exists(Address address) {
        return plan.desired().containsKey(address) || after.resource(address).isPresent();
    }

    /**
     * Returns what is still to replace. Repeating a finished replacement would destroy the new object, and a trigger does not fire twice.
     *
     * @param patterns those of the command line. A saved plan has none, so its changes tell what was requested.
     */
    public List<String> replacements(List<String> patterns) {
        List<Address> planned = plan.changes().stream().map(Change::address).toList();
        List<String> requested = new ArrayList<>(patterns);
        for (Change change : plan.changes()) {
            if (change instanceof Change.Replace replace) {
                boolean isTriggered = replace.cause() == Change.Cause.TRIGGERED;
                boolean isRequestedBySavedPlan = patterns.isEmpty() && replace.cause() == Change.Cause.REQUESTED;
                if (isTriggered || isRequestedBySavedPlan) {
                    requested.add(replace.address().toString());
                }
            }
        }
        List<String> pending = new ArrayList<>();
        for (String pattern : requested) {
            SortedSet<Address> matched = AddressMatcher.match(List.of(pattern), "replace", planned, new Diagnostics());
            List<String> left = matched.stream()
                    .filter(this::isPending)
                    .map(Address::toString)
                    .toList();
            boolean allArePending = !left.isEmpty() && left.size() == matched.size();
            pending.addAll(allArePending ? List.of(pattern) : left);
        }
        return pending.stream().distinct().toList();
    }

    /**
     * Returns whether a resource still needs {@code -replace}. Once the creation of the new object has begun, the next
     * plan finishes it anyway.
     */
    private boolean isPending(Address address) {
        List<PlannedStep> remaining = plan.steps().stream()
                .filter(step -> step.step().address().equals(address) && !completedSteps.contains(step.id()))
                .toList();
        boolean oldRemains = remaining.stream().anyMatch(step -> step.status() == ResourceStatus.REMOVING);
        boolean creating = after.resource(address)
                .filter(stored -> stored.status() == ResourceStatus.CREATING)
                .isPresent();
        // For a possible orphan, -replace would also mean consent to repeat a create whose outcome is unknown.
        return plan.desired().containsKey(address)
                && !remaining.isEmpty()
                && (oldRemains || !creating)
                && after.deposed(address).stream().noneMatch(ResourceState::mayBeOrphan);
    }
}
