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
 * Tells what each resource depended on before this plan, which decides the order of destruction.
 *
 * <p>These are the dependencies in the state, with one correction. The state may say that the DNS record of one VM
 * depends on all VMs. No VM could then be destroyed before every record was gone, so the dependencies on other hosts'
 * resources are left out.
 */
public final class PriorDependencies {
    private final PlanInputs inputs;
    private final ServedHosts served;

    public PriorDependencies(PlanInputs inputs) {
        this.inputs = inputs;
        this.served = new ServedHosts(inputs.desired().values(), this::desired);
    }

    public SortedSet<Address> of(Address address) {
        if (inputs.importId(address).isPresent()) {
            return desired(address);
        }
        SortedSet<Address> stored =
                inputs.stored(address).map(ResourceState::dependencies).orElse(Collections.emptySortedSet());
        if (!Kinds.isFromProvider(address.kind()) && !ServedHosts.isOfHostBlock(address)) {
            return stored;
        }

        TreeSet<Address> narrowed = new TreeSet<>(stored);
        if (inputs.desired(address).isPresent()) {
            Set<Address> ownHosts = ownHosts(address, stored);
            if (!ownHosts.isEmpty()) {
                narrowed.removeIf(dependency -> isObsolete(address, dependency, ownHosts));
            }
        } else {
            narrowed.removeIf(dependency -> leavesWithSibling(address, dependency, stored));
        }
        return narrowed;
    }

    /** Returns the hosts of the dependencies that a resource has both in the state and in the topology. */
    private Set<Address> ownHosts(Address address, Set<Address> stored) {
        return desired(address).stream()
                .filter(stored::contains)
                .flatMap(dependency -> served.only(dependency).stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether a resource that stays has a stored dependency only because it once depended on a whole block. */
    private boolean isObsolete(Address address, Address dependency, Set<Address> ownHosts) {
        boolean involvesProvider = Kinds.isFromProvider(address.kind()) || Kinds.isFromProvider(dependency.kind());
        if (!involvesProvider || desired(address).contains(dependency)) {
            return false;
        }
        boolean belongsToOtherHost =
                served.only(dependency).filter(host -> !ownHosts.contains(host)).isPresent();
        boolean leavesWithOtherInstance = isRemoved(dependency) && isRemoved(address.keyed(dependency.key()));
        return belongsToOtherHost || leavesWithOtherInstance;
    }

    /**
     * Returns whether a removed resource need not hold up a dependency. If {@code record["b"]} is removed along with
     * {@code vm["b"]}, then its stored dependency on {@code vm["a"]}, which belongs to a host that stays, does not
     * count.
     */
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
