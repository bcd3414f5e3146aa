package io.skep.plans.core.config.eval.dependency;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Traversal;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** Completes the dependencies and lifecycles of a topology with providers, so that its steps are ordered as Terraform orders them. */
public final class ProviderDependencies {
    private ProviderDependencies() {}

    /**
     * Returns the topology with its dependencies and lifecycles completed. A topology without providers is returned
     * unchanged.
     *
     * @param explicitDependencies gives the resources that a resource names in {@code depends_on} or in its lifecycle
     */
    public static Topology complete(Topology declared, Function<Address, SortedSet<Address>> explicitDependencies) {
        boolean hasProviders =
                !Address.ofKind(declared.resources(), Kinds.PROVIDER).isEmpty();
        if (!hasProviders) {
            return declared;
        }
        Topology topology = OwnHostDependencies.narrow(declared, explicitDependencies);
        SortedMap<Address, Resource> resources = withIndirectDependencies(topology);
        SortedMap<Address, Lifecycle> lifecycles = withInheritedCreateBeforeDestroy(topology, resources.values());
        return topology.with(resources).with(topology.directives().withLifecycles(lifecycles));
    }

    /**
     * Makes each resource depend on whatever its provider configuration and its data sources depend on. Those two
     * usually have no steps, so a dependency on them alone would order nothing.
     */
    private static SortedMap<Address, Resource> withIndirectDependencies(Topology topology) {
        SortedMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        resources.replaceAll((_, resource) -> resource.withDependencies(
                reachable(topology, resource, dependency -> Kinds.isPassive(dependency.kind()))));
        return resources;
    }

    /**
     * Passes {@code create_before_destroy} on to a resource's dependencies, as Terraform does. The new object needs its
     * new dependencies while the old object still needs the old ones. So a dependency cannot be destroyed before its
     * replacement is created.
     */
    private static SortedMap<Address, Lifecycle> withInheritedCreateBeforeDestroy(
            Topology topology, Collection<Resource> resources) {
        Directives directives = topology.directives();
        SortedMap<Address, Lifecycle> lifecycles = new TreeMap<>(directives.lifecycles());
        for (Resource resource : resources) {
            Address address = resource.address();
            if (!Kinds.isProviderResource(address.kind())
                    || !directives.lifecycle(address).createBeforeDestroy()) {
                continue;
            }
            for (Address dependency : reachable(topology, resource, next -> Kinds.isFromProvider(next.kind()))) {
                if (Kinds.isProviderResource(dependency.kind())) {
                    lifecycles.put(dependency, withCreateBeforeDestroy(directives.lifecycle(dependency)));
                }
            }
        }
        return lifecycles;
    }

    private static Lifecycle withCreateBeforeDestroy(Lifecycle own) {
        return new Lifecycle(
                own.preventDestroy(),
                own.ignoresAll(),
                own.ignoredPaths(),
                /* createBeforeDestroy= */ true,
                own.triggers(),
                own.preconditions(),
                own.postconditions(),
                own.location());
    }

    /**
     * Returns a resource's direct dependencies. For each dependency that {@code passesThrough} accepts, that
     * dependency's own dependencies are added in the same way.
     */
    private static SortedSet<Address> reachable(Topology topology, Resource start, Predicate<Address> passesThrough) {
        return new TreeSet<>(Traversal.from(start.dependencies(), next -> {
            Resource resource = topology.resources().get(next);
            return resource != null && passesThrough.test(next) ? resource.dependencies() : Set.of();
        }));
    }
}
