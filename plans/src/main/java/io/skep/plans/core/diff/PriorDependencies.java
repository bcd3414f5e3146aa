package io.skep.plans.core.diff;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ServedHosts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What each resource depends on before the plan is applied, which orders its destruction. A record of one VM may have been stored as
 * depending on all. Each VM would then wait for the records of the others, so those dependencies are left out.
 */
public final class PriorDependencies {
    private final PlanInputs inputs;
    private final ServedHosts served;

    public PriorDependencies(PlanInputs inputs) {
        this.inputs = inputs;
        this.served = new ServedHosts(inputs.desired().values(), this::desired);
    }

    public SortedSet<Address> of(Address address) {
        SortedSet<Address> desired = desired(address);
        if (inputs.importId(address).isPresent()) {
            return desired;
        }
        SortedSet<Address> stored =
                inputs.stored(address).map(ResourceState::dependencies).orElse(Collections.emptySortedSet());
        if (!Kinds.isFromProvider(address.kind()) && !ServedHosts.isOfHostBlock(address)) {
            return stored;
        }
        TreeSet<Address> narrowed = new TreeSet<>(stored);
        if (inputs.desired(address).isPresent()) {
            Set<Address> own = desired.stream()
                    .filter(dependency -> stored.contains(dependency))
                    .flatMap(dependency -> served.only(dependency).stream())
                    .collect(Collectors.toSet());
            narrowed.removeIf(dependency -> !own.isEmpty()
                    && !desired.contains(dependency)
                    && (Kinds.isFromProvider(address.kind()) || Kinds.isFromProvider(dependency.kind()))
                    && (served.only(dependency)
                                    .filter(host -> !own.contains(host))
                                    .isPresent()
                            || (isRemoved(dependency) && isRemoved(address.keyed(dependency.key())))));
        } else {
            narrowed.removeIf(dependency -> leavesWithSibling(address, dependency, stored));
        }
        return narrowed;
    }

    /** Returns whether a dependency stays with its host, while a removed resource goes with the instance that has its own key. */
    private boolean leavesWithSibling(Address removed, Address dependency, Set<Address> stored) {
        Address sibling = dependency.keyed(removed.key());
        return Kinds.isFromProvider(dependency.kind())
                && served.only(dependency).isPresent()
                && stored.contains(sibling)
                && isRemoved(sibling);
    }

    private boolean isRemoved(Address address) {
        return inputs.stored(address).isPresent() && inputs.desired(address).isEmpty();
    }

    private SortedSet<Address> desired(Address address) {
        return inputs.desired(address).map(Resource::dependencies).orElse(Collections.emptySortedSet());
    }
}
