package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Completes the dependencies and lifecycles of a topology with providers, so that its steps are ordered as Terraform orders them. */
final class ProviderDependencies {
    private ProviderDependencies() {}

    /** {@code stated} gives the dependencies that a resource's {@code depends_on} or lifecycle names. */
    static Topology complete(Topology declared, Function<Address, SortedSet<Address>> stated) {
        if (declared.resources()
                .subMap(Address.lowerBound(Kinds.PROVIDER), Address.upperBound(Kinds.PROVIDER))
                .isEmpty()) {
            return declared;
        }
        Topology topology = OwnHostDependencies.narrow(declared, stated);
        TreeMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        // Provider configurations and data sources have no steps as a rule, through which an order could pass.
        resources.replaceAll((address, resource) -> new Resource(
                address,
                resource.spec(),
                reachable(topology, resource, dependency -> Kinds.isPassive(dependency.kind())),
                resource.location()));
        Directives directives = topology.directives();
        TreeMap<Address, Lifecycle> lifecycles = new TreeMap<>(directives.lifecycles());
        // The old object needs its dependencies until it is destroyed, and the new one needs theirs before that.
        resources.values().stream()
                .filter(resource -> Kinds.isProviderResource(resource.address().kind())
                        && directives.lifecycle(resource.address()).createBeforeDestroy())
                .flatMap(resource ->
                        reachable(topology, resource, dependency -> Kinds.isFromProvider(dependency.kind())).stream())
                .filter(address -> Kinds.isProviderResource(address.kind()))
                .forEach(address -> {
                    Lifecycle own = directives.lifecycle(address);
                    lifecycles.put(
                            address,
                            new Lifecycle(
                                    own.preventDestroy(),
                                    own.ignoresAll(),
                                    own.ignoredPaths(),
                                    true,
                                    own.triggers(),
                                    own.preconditions(),
                                    own.postconditions(),
                                    own.location()));
                });
        return topology.with(resources).with(directives.withLifecycles(lifecycles));
    }

    /** Returns a resource's dependencies, and those of each one that is passed through. */
    private static SortedSet<Address> reachable(Topology topology, Resource start, Predicate<Address> passesThrough) {
        SortedSet<Address> found = new TreeSet<>();
        Deque<Address> queue = new ArrayDeque<>(start.dependencies());
        while (!queue.isEmpty()) {
            Address next = queue.remove();
            Resource resource = topology.resources().get(next);
            if (found.add(next) && resource != null && passesThrough.test(next)) {
                queue.addAll(resource.dependencies());
            }
        }
        return found;
    }
}
