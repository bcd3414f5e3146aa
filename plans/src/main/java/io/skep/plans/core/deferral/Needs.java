package io.skep.plans.core.deferral;

import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Capabilities.OnHosts;
import io.skep.plans.core.model.Capabilities.Sequencing;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceType.Coupling;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the changes of a draft plan that cannot be made while some hosts are silent. A change must wait in four cases:
 *
 * <ul>
 *   <li>It needs a silent host, as {@link OnHosts#neededHosts} tells.
 *   <li>It needs a deferred change to one of its dependencies. Ordering is not need: see {@link OnHosts#holdsBack}.
 *   <li>It destroys something that a deferred resource still uses.
 *   <li>It removes a part of a host whose own removal is deferred.
 * </ul>
 *
 * @param context the draft, which no longer has the deferred changes
 * @param deferred the changes that are deferred so far
 */
public record Needs(PlanInputs inputs, PlanContext context, Map<Address, Change> deferred) {

    /** Returns the changes that must wait too. Deferring them may change the draft, so ask again until there are none. */
    public List<Deferral> find(Collection<Change> changes) {
        Set<Address> awaited = Set.copyOf(context.awaitedHosts());
        SortedMap<Address, Deferral> found = new TreeMap<>();
        for (Change change : changes) {
            if (!(change instanceof Change.NoOp)) {
                needsHost(change, awaited)
                        .or(() -> change.builds() ? needsDependency(change) : leavesWithHost(change))
                        .ifPresent(deferral -> found.put(change.address(), deferral));
            }
        }
        for (ResourceState user : deferredResources()) {
            for (Address dependency : user.dependencies()) {
                Change removal = context.change(dependency);
                if (isDestroyedUnder(user, removal)) {
                    found.putIfAbsent(dependency, stillInUse(user, removal));
                }
            }
        }
        return List.copyOf(found.values());
    }

    /**
     * Returns the deletions of the old instances that deferred resources still use. The new instance of such a
     * create-before-destroy replacement does not wait, so a secret is rotated for all its other services.
     */
    public List<Deferral> findOldInstancesInUse() {
        SortedMap<Address, Deferral> found = new TreeMap<>();
        for (ResourceState user : deferredResources()) {
            for (Address dependency : user.dependencies()) {
                if (context.change(dependency) instanceof Change.Replace replace
                        && replace.createBeforeDestroy()
                        && uses(user, replace)) {
                    Address old = inputs.nextDeposedAddress(dependency);
                    found.putIfAbsent(old, stillInUse(user, Change.Delete.ofDeposed(old, replace.before())));
                }
            }
        }
        return List.copyOf(found.values());
    }

    private Optional<Deferral> needsHost(Change change, Set<Address> awaited) {
        if (!(inputs.types().of(change.address()) instanceof OnHosts type)) {
            return Optional.empty();
        }
        return type.neededHosts(change, context).stream()
                .filter(awaited::contains)
                .sorted()
                .findFirst()
                .map(host -> Deferral.of(
                        change,
                        inputs.reachability(host).isLockedOut()
                                ? "it needs " + host.label() + ", which keeps SSH connections out"
                                : type.describeNeed(change, host)));
    }

    private Optional<Deferral> needsDependency(Change change) {
        Address address = change.address();
        Entries spec = context.spec(address).orElse(Entries.NONE);
        List<Address> unknown = Address.originsOf(spec).toList();
        return context.dependencies(address).stream()
                .filter(deferred::containsKey)
                .filter(dependency -> unknown.contains(dependency) || holdsBack(dependency, hostsOf(address, spec)))
                .findFirst()
                .map(dependency -> Deferral.behind(dependency, change, "it needs the change to " + dependency));
    }

    private boolean holdsBack(Address dependency, Set<Address> hostsOfDependent) {
        if (!(inputs.types().of(dependency) instanceof OnHosts type)) {
            return true;
        }
        boolean onSameHost =
                !Collections.disjoint(hostsOfDependent, hostsOf(dependency, inputs.latestSpec(dependency)));
        return type.holdsBack(deferred.getOrDefault(dependency, new Change.NoOp(dependency)), onSameHost, context);
    }

    /** A host leaves as a whole. Otherwise it could stay in the swarm without its firewall, for example. */
    private Optional<Deferral> leavesWithHost(Change removal) {
        return hostsOf(removal.address(), inputs.storedSpec(removal.address())).stream()
                .filter(host ->
                        deferred.containsKey(host) && inputs.desired(host).isEmpty())
                .sorted()
                .findFirst()
                .map(host -> Deferral.behind(host, removal, "it is removed along with " + host));
    }

    private List<ResourceState> deferredResources() {
        return deferred.keySet().stream()
                .flatMap(address -> inputs.stored(address).stream())
                .toList();
    }

    /** Returns whether a change takes away a dependency that a deferred resource cannot do without. */
    private boolean isDestroyedUnder(ResourceState user, Change change) {
        return switch (change) {
            case Change.Delete _ ->
                uses(user, change) || Kinds.isFromProvider(change.address().kind());
            case Change.Replace replace -> !replace.createBeforeDestroy() && isReplacedWith(user, change.address());
            case Change.NoOp _, Change.Create _, Change.Update _, Change.Forget _ -> false;
        };
    }

    private boolean isReplacedWith(ResourceState user, Address dependency) {

        return Sequencing.of(inputs.types().of(dependency)).replacesDependents()
                && inputs.types().of(user.address()).coupling(user.toResource(), dependency) == Coupling.REPLACED;
    }

    /**
     * Returns whether a resource goes on using the present instance of a dependency. What is on a host has its own copy
     * of all that comes from elsewhere, such as an image or an archive.
     */
    private boolean uses(ResourceState user, Change removal) {
        Address dependency = removal.address();
        Set<Address> ownHosts = hostsOf(user.address(), user.spec());
        if (!ownHosts.isEmpty() && !user.address().is(Kinds.HOST)) {
            return !Collections.disjoint(ownHosts, hostsOf(dependency, inputs.storedSpec(dependency)));
        }
        return user.address().is(Kinds.HOST)
                || !(inputs.types().of(dependency) instanceof OnHosts type)
                || type.holdsBack(removal, /* onSameHost= */ false, context);
    }

    private static Deferral stillInUse(ResourceState user, Change removal) {
        return Deferral.behind(user.address(), removal, user.address() + " still uses it");
    }

    private Set<Address> hostsOf(Address address, Entries spec) {
        return OnHosts.hostsOf(inputs.types().of(address), address, spec);
    }
}
