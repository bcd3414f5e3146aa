package io.skep.plans.core.deferral;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a plan assumes about the hosts whose machine or engine it starts. Their resources cannot be read, so they are compared
 * with the state. A host then gets the edits that it has missed in the same apply, before its node accepts tasks again.
 *
 * @param changes the changes that have been planned so far
 */
public record RevivedHosts(PlanInputs inputs, Map<Address, Change> changes) {

    /** Returns the values that the state has for a resource on such a host, or empty for any other resource. */
    public Optional<Observed.Present> recorded(Address address) {
        if (!(inputs.observations().of(address) instanceof Observed.Unreachable)) {
            return Optional.empty();
        }
        return inputs.stored(address)
                .filter(stored -> !stored.isPending() && isOnRevivedHosts(stored))
                .map(stored -> new Observed.Present(
                        inputs.maskedStoredSpec(address).with(ResourceState.DECLARED_BY, Value.NOTHING),
                        stored.outputs()));
    }

    /** Returns why a resource that has {@link #recorded} values could not be read. */
    public String whyUnread(Address address) {
        return hostsOf(address).stream().anyMatch(this::startsMachine) ? "its host is stopped" : "its engine is down";
    }

    private Set<Address> hostsOf(Address address) {
        return OnHosts.hostsOf(inputs.types().of(address), address, inputs.storedSpec(address));
    }

    private boolean isOnRevivedHosts(ResourceState stored) {
        Set<Address> hosts = hostsOf(stored.address());
        return !hosts.isEmpty()
                && hosts.stream().allMatch(host -> (startsMachine(host) || startsEngine(host)) && canBeDrained(host));
    }

    private boolean startsMachine(Address host) {
        return changes.get(host) instanceof Change.Update
                && inputs.reachability(host).isStopped();
    }

    /** The engine of a silent host stays as it is, because its change is deferred. */
    private boolean startsEngine(Address host) {
        return changes.get(host.engine()) instanceof Change.Update
                && !inputs.reachability(host).isSilent();
    }

    /** Without a quorum, the plan does not know the nodes. It could neither drain them, nor have them take turns. */
    private boolean canBeDrained(Address host) {
        return !(inputs.observations().of(host.node()) instanceof Observed.Unreachable);
    }
}
