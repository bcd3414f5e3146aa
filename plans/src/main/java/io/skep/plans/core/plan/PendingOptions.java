package io.skep.plans.core.plan;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;

/** Finds the options with which a new plan finishes what an apply has left undone, and does no more. */
public record PendingOptions(Plan plan, State after, List<String> completedSteps) {

    /** Returns the targets that still match. If none does, what is unfinished stands in, because no target would mean everything. */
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
            if (change instanceof Change.Replace replace
                    && (replace.cause() == Change.Cause.TRIGGERED
                            || (patterns.isEmpty() && replace.cause() == Change.Cause.REQUESTED))) {
                requested.add(replace.address().toString());
            }
        }
        List<String> pending = new ArrayList<>();
        for (String pattern : requested) {
            SortedSet<Address> matched = AddressMatcher.match(List.of(pattern), "replace", planned, new Diagnostics());
            List<String> left = matched.stream()
                    .filter(this::isPending)
                    .map(Address::toString)
                    .toList();
            pending.addAll(!left.isEmpty() && left.size() == matched.size() ? List.of(pattern) : left);
        }
        return pending.stream().distinct().toList();
    }

    /** Once the new object's creation has begun, the next plan finishes it without the option. */
    private boolean isPending(Address address) {
        List<PlannedStep> remaining = plan.steps().stream()
                .filter(step -> step.step().address().equals(address) && !completedSteps.contains(step.id()))
                .toList();
        boolean oldRemains = remaining.stream().anyMatch(step -> step.status() == ResourceStatus.REMOVING);
        boolean creating = after.resource(address)
                .filter(stored -> stored.status() == ResourceStatus.CREATING)
                .isPresent();
        // The option would also consent to repeating a create whose outcome is unknown.
        return plan.desired().containsKey(address)
                && !remaining.isEmpty()
                && (oldRemains || !creating)
                && after.deposed(address).stream().noneMatch(ResourceState::mayBeOrphan);
    }
}
