package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Tells which hosts a provider's resource or data source belongs to.
 *
 * <p>A VM belongs to the host that runs on it. A DNS record that holds the VM's address <em>serves</em> that host too,
 * because it depends on the VM. A load balancer that lists every VM serves all hosts. A resource that serves exactly
 * one host can be changed while that host's node is drained. Not thread-safe.
 */
public final class ServedHosts {
    private static final Set<String> OF_HOST_BLOCK =
            Set.of(Kinds.HOST, Kinds.ENGINE, Kinds.FIREWALL, Kinds.LEGACY_SWARM);

    private final Map<Address, Address> owners = new HashMap<>();
    private final Map<Address, SortedSet<Address>> reached = new HashMap<>();
    private final Function<Address, SortedSet<Address>> dependencies;

    /**
     * Finds the hosts among the resources. The constructor does not call {@code dependencies}, so that function may use
     * this object.
     */
    public ServedHosts(Collection<Resource> resources, Function<Address, SortedSet<Address>> dependencies) {
        this.dependencies = dependencies;
        Map<Address, SortedSet<Address>> dependents = new HashMap<>();
        for (Resource host : resources) {
            if (!host.address().is(Kinds.HOST)) {
                continue;
            }
            // A host's spec names its own VM and that VM's parts. Those belong to this host, even if other hosts depend
            // on them too.
            List<String> named = OpaqueValues.texts(host.spec()).toList();
            for (Address dependency : host.dependencies()) {
                if (Kinds.isProviderResource(dependency.kind())) {
                    dependents.computeIfAbsent(dependency, _ -> new TreeSet<>()).add(host.address());
                    if (named.contains(dependency.toString())) {
                        owners.put(dependency, host.address());
                    }
                }
            }
        }
        dependents.forEach((resource, hosts) -> {
            if (hosts.size() == 1) {
                owners.put(resource, hosts.first());
            }
        });
    }

    /** Returns the view of a plan, which includes the hosts that it removes. */
    public static ServedHosts in(PlanContext context, Function<Address, SortedSet<Address>> dependencies) {
        return new ServedHosts(
                context.addresses(Kinds.HOST).stream()
                        .map(host -> hostIn(context, host))
                        .toList(),
                dependencies);
    }

    private static Resource hostIn(PlanContext context, Address host) {
        TreeSet<Address> all = new TreeSet<>(context.storedDependencies(host));
        all.addAll(context.dependencies(host));
        Entries spec = context.change(host) instanceof Change.Delete delete
                ? delete.before()
                : context.spec(host).orElse(Entries.NONE);
        return new Resource(host, spec, all, "");
    }

    /**
     * Returns whether a resource comes from a {@code host} block and inherits that block's dependencies, as the host's
     * engine does.
     */
    public static boolean isOfHostBlock(Address address) {
        return OF_HOST_BLOCK.contains(address.kind());
    }

    /** Returns whether two addresses are instances of the same block, also across the instances of a module. */
    public static boolean areSiblings(Address one, Address other) {
        return one.is(other.kind()) && one.name().equals(other.name());
    }

    /** Returns the one host that is built on a provider's resource, such as its VM or its address. */
    public Optional<Address> owner(Address resource) {
        return Optional.ofNullable(owners.get(resource));
    }

    /** Returns the hosts that a resource is, belongs to or serves. */
    public SortedSet<Address> of(Address resource) {
        Address host = resource.is(Kinds.HOST) ? resource : owners.get(resource);
        if (host != null) {
            return new TreeSet<>(Set.of(host));
        }
        return Kinds.isFromProvider(resource.kind()) ? reachedFrom(resource) : Collections.emptySortedSet();
    }

    /** Returns the host that a resource belongs to, or empty if it belongs to none or to several. */
    public Optional<Address> only(Address resource) {
        SortedSet<Address> hosts = of(resource);
        return hosts.size() == 1 ? Optional.of(hosts.first()) : Optional.empty();
    }

    /**
     * Returns the hosts that a resource depends on, so that it changes after them. A VM depends on no host. A floating
     * IP that is attached to the VM depends on the VM's host.
     */
    public SortedSet<Address> followedBy(Address resource) {
        TreeSet<Address> hosts = new TreeSet<>(reachedFrom(resource));
        owner(resource).ifPresent(owner -> hosts.retainAll(Set.of(owner)));
        return hosts;
    }

    private SortedSet<Address> reachedFrom(Address resource) {
        SortedSet<Address> hosts = reached.get(resource);
        if (hosts == null) {
            // This entry ends a cycle, which the planner reports.
            reached.put(resource, Collections.emptySortedSet());
            hosts = new TreeSet<>();
            for (Address dependency : dependencies.apply(resource)) {
                hosts.addAll(of(dependency));
            }
            reached.put(resource, Collections.unmodifiableSortedSet(hosts));
        }
        return hosts;
    }
}
