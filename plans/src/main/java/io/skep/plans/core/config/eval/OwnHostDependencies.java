package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ServedHosts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Drops the dependencies that would tie one host's resources to the other hosts. Through {@code for_each}, a splat, a local value or
 * a module, a record of one VM depends on all VMs, and would be missing or wrong until the last is replaced.
 */
final class OwnHostDependencies {
    private final Topology topology;
    private final Function<Address, SortedSet<Address>> stated;
    private final ServedHosts served;
    private final Map<Address, SortedSet<Address>> narrowed = new HashMap<>();
    private final Map<Address, Set<Optional<String>>> keysByBlock;

    private OwnHostDependencies(Topology topology, Function<Address, SortedSet<Address>> stated) {
        this.topology = topology;
        this.stated = stated;
        this.served = new ServedHosts(topology.resources().values(), this::dependencies);
        this.keysByBlock = keysByBlock(topology.resources().keySet());
    }

    /** {@code stated} gives the dependencies that a resource's {@code depends_on} or lifecycle names. */
    static Topology narrow(Topology topology, Function<Address, SortedSet<Address>> stated) {
        OwnHostDependencies own = new OwnHostDependencies(topology, stated);
        TreeMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        resources.replaceAll((address, resource) ->
                new Resource(address, resource.spec(), own.dependencies(address), resource.location()));
        return topology.with(resources);
    }

    private SortedSet<Address> dependencies(Address address) {
        Resource resource = topology.resources().get(address);
        if (resource == null) {
            return new TreeSet<>();
        }
        if (!narrowed.containsKey(address)) {
            TreeSet<Address> dependencies = new TreeSet<>(resource.dependencies());
            if (Kinds.isFromProvider(address.kind())) {
                ofOtherHosts(resource).forEach(dependencies::remove);
            } else if (ServedHosts.isOfHostBlock(address)) {
                siblingsOfOwn(resource).forEach(dependencies::remove);
            }
            narrowed.put(address, dependencies);
        }
        return narrowed.getOrDefault(address, resource.dependencies());
    }

    /** Returns what a provider's resource neither reads nor states, and belongs to another host than those that it reads. */
    private List<Address> ofOtherHosts(Resource resource) {
        Set<Address> read = read(resource);
        Set<Address> hosts = hostsOf(read);
        Set<Address> own = hosts.isEmpty() ? hostsOf(counterparts(resource)) : hosts;
        return resource.dependencies().stream()
                .filter(dependency -> !own.isEmpty()
                        && !read.contains(dependency)
                        && !stated.apply(resource.address()).contains(dependency)
                        && served.only(dependency)
                                .filter(host -> !own.contains(host))
                                .isPresent())
                .toList();
    }

    /** Returns the instances with a resource's own key, of the blocks that it is repeated over. */
    private Set<Address> counterparts(Resource resource) {
        Address address = resource.address();
        return keysByBlock(resource.dependencies()).entrySet().stream()
                .filter(block -> block.getValue().equals(keysByBlock.get(address.block())))
                .map(block -> block.getKey().keyed(address.key()))
                .filter(counterpart -> counterpart.key().isPresent())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the other hosts' instances of the blocks that serve a host. Even {@code depends_on} does not keep them, because no VM
     * could be replaced until all hosts were gone.
     */
    private List<Address> siblingsOfOwn(Resource resource) {
        Address host = resource.address().host();
        Set<Address> read = read(resource);
        Map<Boolean, List<Address>> areOwn = resource.dependencies().stream()
                .filter(dependency -> Kinds.isFromProvider(dependency.kind())
                        && served.only(dependency).isPresent())
                .collect(Collectors.groupingBy(
                        dependency -> served.of(dependency).contains(host)));
        return areOwn.getOrDefault(false, List.of()).stream()
                .filter(other -> !read.contains(other)
                        && areOwn.getOrDefault(true, List.of()).stream()
                                .anyMatch(own -> ServedHosts.areSiblings(own, other)))
                .toList();
    }

    private Set<Address> hostsOf(Set<Address> resources) {
        return resources.stream()
                .flatMap(resource -> served.only(resource).stream())
                .collect(Collectors.toSet());
    }

    /** The validation of a variable becomes a precondition, and may read any VM. */
    private Set<Address> read(Resource resource) {
        List<Value> values = new ArrayList<>(List.of(resource.spec()));
        for (Condition condition :
                topology.directives().lifecycle(resource.address()).preconditions()) {
            values.add(condition.value());
        }
        return OpaqueValues.origins(values).stream()
                .map(origin -> Address.parse(origin.resource()))
                .collect(Collectors.toSet());
    }

    private static Map<Address, Set<Optional<String>>> keysByBlock(Set<Address> instances) {
        return instances.stream()
                .collect(Collectors.groupingBy(Address::block, Collectors.mapping(Address::key, Collectors.toSet())));
    }
}
