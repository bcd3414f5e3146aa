package io.skep.plans.core.plan;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** Finds the {@code -replace} options that an unfinished apply has not carried out. Repeating another would destroy the new object. */
public record PendingReplacements(Plan plan, State after, List<String> completedSteps) {

    /**
     * Returns the addresses and patterns to give again.
     *
     * @param patterns those of the command line. A saved plan has none, so its changes tell what was requested.
     */
    public List<String> among(List<String> patterns) {
        List<Address> planned = plan.changes().stream().map(Change::address).toList();
        List<String> requested = !patterns.isEmpty()
                ? patterns
                : plan.changes().stream()
                        .filter(change ->
                                change instanceof Change.Replace replace && replace.cause() == Change.Cause.REQUESTED)
                        .map(change -> change.address().toString())
                        .toList();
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
