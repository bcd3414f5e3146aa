package io.skep.plans.core.config.eval.dependency;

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
import java.util.HashSet;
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
 * Removes the dependencies that would tie one host's resources to the other hosts, so that hosts can be replaced one at
 * a time.
 *
 * <p>As in Terraform, a reference through {@code for_each}, a splat, a local value or a module depends on all instances
 * of a block:
 *
 * <pre>{@code
 * resource "hcloud_server" "vm" { for_each = toset(["a", "b"]) }
 * resource "dns_record" "name" {
 *   for_each = hcloud_server.vm
 *   value    = each.value.ipv4_address
 * }
 * }</pre>
 *
 * <p>Before narrowing, {@code name["a"]} depends on {@code vm["a"]} and {@code vm["b"]}. If both VMs were replaced, the
 * record of {@code a} would be missing or wrong until {@code b} was done too. After narrowing, {@code name["a"]}
 * depends only on {@code vm["a"]}.
 *
 * <p>{@link ServedHosts} tells which host a resource belongs to.
 */
final class OwnHostDependencies {
    private final Topology topology;
    private final Function<Address, SortedSet<Address>> explicitDependencies;
    private final ServedHosts servedHosts;
    private final Map<Address, SortedSet<Address>> narrowed = new HashMap<>();
    private final Map<Address, Set<Optional<String>>> keysByBlock;

    private OwnHostDependencies(Topology topology, Function<Address, SortedSet<Address>> explicitDependencies) {
        this.topology = topology;
        this.explicitDependencies = explicitDependencies;
        this.servedHosts = new ServedHosts(topology.resources().values(), this::narrowedDependencies);
        this.keysByBlock = keysByBlock(topology.resources().keySet());
    }

    /**
     * Returns the topology with narrowed dependencies.
     *
     * @param explicitDependencies gives the resources that a resource names in {@code depends_on} or in its lifecycle
     */
    static Topology narrow(Topology topology, Function<Address, SortedSet<Address>> explicitDependencies) {
        OwnHostDependencies narrowing = new OwnHostDependencies(topology, explicitDependencies);
        TreeMap<Address, Resource> resources = new TreeMap<>(topology.resources());
        resources.replaceAll((address, resource) -> resource.withDependencies(narrowing.narrowedDependencies(address)));
        return topology.with(resources);
    }

    private SortedSet<Address> narrowedDependencies(Address address) {
        Resource resource = topology.resources().get(address);
        if (resource == null) {
            return new TreeSet<>();
        }
        SortedSet<Address> dependencies = narrowed.get(address);
        if (dependencies == null) {
            dependencies = new TreeSet<>(resource.dependencies());
            if (Kinds.isFromProvider(address.kind())) {
                dependencies.removeAll(needlessForProviderResource(resource));
            } else if (ServedHosts.isOfHostBlock(address)) {
                dependencies.removeAll(needlessForHost(resource));
            }
            narrowed.put(address, dependencies);
        }
        return dependencies;
    }

    /** Returns the dependencies that belong to another host, and that the resource neither reads nor names explicitly. */
    private Set<Address> needlessForProviderResource(Resource resource) {
        Set<Address> readResources = resourcesReadBy(resource);
        Set<Address> ownHosts = hostsOf(readResources);
        if (ownHosts.isEmpty()) {
            ownHosts = hostsOf(dependenciesWithSameKey(resource));
        }
        if (ownHosts.isEmpty()) {
            return Set.of();
        }

        Set<Address> needless = new HashSet<>();
        for (Address dependency : resource.dependencies()) {
            boolean isNeeded = readResources.contains(dependency)
                    || explicitDependencies.apply(resource.address()).contains(dependency);
            if (!isNeeded && belongsToOtherHost(dependency, ownHosts)) {
                needless.add(dependency);
            }
        }
        return needless;
    }

    private boolean belongsToOtherHost(Address resource, Set<Address> ownHosts) {
        Optional<Address> host = servedHosts.only(resource);
        return host.isPresent() && !ownHosts.contains(host.get());
    }

    /**
     * Pairs a resource with its dependencies by key: returns {@code vm["a"]} for {@code name["a"]}, if both blocks have
     * the same keys. This finds the host of a resource that reads no value of its VM.
     */
    private Set<Address> dependenciesWithSameKey(Resource resource) {
        Address address = resource.address();
        if (address.key().isEmpty()) {
            return Set.of();
        }
        Set<Optional<String>> ownKeys = keysByBlock.get(address.block());
        Set<Address> paired = new HashSet<>();
        keysByBlock(resource.dependencies()).forEach((block, keys) -> {
            if (keys.equals(ownKeys)) {
                paired.add(block.keyed(address.key()));
            }
        });
        return paired;
    }

    /**
     * Returns the other hosts' instances of the blocks that this host depends on: {@code vm["b"]}, for the host that
     * runs on {@code vm["a"]}. Even {@code depends_on} does not keep such a dependency, because no VM could then be
     * replaced until all hosts were gone.
     */
    private Set<Address> needlessForHost(Resource resource) {
        Address ownHost = resource.address().host();
        List<Address> ofOwnHost = new ArrayList<>();
        Set<Address> ofOtherHosts = new HashSet<>();
        for (Address dependency : resource.dependencies()) {
            Optional<Address> host =
                    Kinds.isFromProvider(dependency.kind()) ? servedHosts.only(dependency) : Optional.empty();
            if (host.equals(Optional.of(ownHost))) {
                ofOwnHost.add(dependency);
            } else if (host.isPresent()) {
                ofOtherHosts.add(dependency);
            }
        }

        ofOtherHosts.removeAll(resourcesReadBy(resource));
        ofOtherHosts.removeIf(other -> !hasSiblingAmong(other, ofOwnHost));
        return ofOtherHosts;
    }

    private static boolean hasSiblingAmong(Address instance, List<Address> candidates) {
        return candidates.stream().anyMatch(candidate -> ServedHosts.areSiblings(candidate, instance));
    }

    private Set<Address> hostsOf(Set<Address> resources) {
        Set<Address> hosts = new HashSet<>();
        resources.forEach(resource -> servedHosts.only(resource).ifPresent(hosts::add));
        return hosts;
    }

    /**
     * Returns the resources whose values a resource uses. Preconditions count too, because the validation of a variable
     * becomes a precondition, and may read any VM.
     */
    private Set<Address> resourcesReadBy(Resource resource) {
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
