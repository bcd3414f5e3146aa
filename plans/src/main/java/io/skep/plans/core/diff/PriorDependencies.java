package io.skep.plans.core.diff;

import io.skep.plans.core.model.OwnResources;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** What each resource depends on before the plan is applied, which orders its destruction. */
public final class PriorDependencies {
    private final PlanInputs inputs;
    private final Set<Address> vms;

    public PriorDependencies(PlanInputs inputs) {
        this.inputs = inputs;
        this.vms = OwnResources.ofHosts(inputs.desired().values());
    }

    public SortedSet<Address> of(Address address) {
        SortedSet<Address> desired =
                inputs.desired(address).map(Resource::dependencies).orElse(Collections.emptySortedSet());
        if (inputs.importId(address).isPresent()) {
            return desired;
        }
        SortedSet<Address> stored =
                inputs.stored(address).map(ResourceState::dependencies).orElse(Collections.emptySortedSet());
        if (!Kinds.isProviderResource(address.kind())
                || desired.stream().noneMatch(vm -> vms.contains(vm) && stored.contains(vm))) {
            return stored;
        }
        // A record of one VM may have been stored as depending on all. Each VM would then wait for the records of the
        // others.
        TreeSet<Address> narrowed = new TreeSet<>(stored);
        narrowed.removeIf(vm -> vms.contains(vm) && !desired.contains(vm));
        return narrowed;
    }
}
