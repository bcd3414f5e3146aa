package io.skep.plans.core.deferral;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.warning.PlanWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * Warns if {@code -target} or {@code -exclude} leaves out a resource that needs a change, while the plan changes one of
 * its dependencies. An example is a new secret without the service that uses it.
 */
public record OmittedDependents(PlanInputs inputs, SortedMap<Address, Change> changes, SortedSet<Address> selected) {
    public Optional<Diagnostic> warning() {
        List<Address> omitted = inputs.state().resources().values().stream()
                .filter(stored -> !selected.contains(stored.address()) && needsChange(stored.address()))
                .filter(this::dependsOnPlannedChange)
                .map(ResourceState::address)
                .toList();
        return omitted.isEmpty() ? Optional.empty() : Optional.of(describe(omitted));
    }

    private boolean dependsOnPlannedChange(ResourceState stored) {
        List<Address> dependencies = new ArrayList<>(stored.dependencies());
        inputs.desired(stored.address()).ifPresent(resource -> dependencies.addAll(resource.dependencies()));
        return dependencies.stream().anyMatch(dependency -> selected.contains(dependency) && needsChange(dependency));
    }

    private boolean needsChange(Address address) {
        return !Kinds.isPassive(address.kind())
                && !(changes.getOrDefault(address, new Change.NoOp(address)) instanceof Change.NoOp);
    }

    private Diagnostic describe(List<Address> omitted) {
        // replace_triggered_by will not fire again in the next plan, so that plan needs -replace.
        String triggered = omitted.stream()
                .filter(address -> changes.get(address) instanceof Change.Replace replace
                        && replace.cause() == Change.Cause.TRIGGERED)
                .map(address -> " " + Command.quote("-replace=" + address))
                .collect(Collectors.joining());
        return PlanWarnings.DEPENDENTS_LEFT_OUT
                .about(
                        omitted,
                        "This plan leaves out resources that need a change, and changes what they depend on: "
                                + Wording.list(
                                        omitted.stream().map(Address::toString).toList(), 10) + ".")
                .withHint("Include them in this plan, or afterwards run `skep apply" + triggered + "`.");
    }
}
