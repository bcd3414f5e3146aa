package io.skep.plans.core.state;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.UserError;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The resources that skep manages for one topology. Immutable. It is loaded by replaying the journal on top of the
 * latest snapshot.
 *
 * @param lineage a UUID assigned when the state is created
 * @param serial increases with every apply that starts
 * @param topology the name of the topology
 * @param outputs the output values after the last apply, with secrets masked
 * @param releases the record of each stack, and of each service that is in none, by a name such as {@code stack shop}
 * @param protections the resources that were last applied with {@code prevent_destroy}
 */
public record State(
        String lineage,
        long serial,
        String topology,
        SortedMap<Address, ResourceState> resources,
        SortedMap<String, Value> outputs,
        SortedMap<String, ReleaseRecord> releases,
        SortedSet<Address> protections) {

    public State {
        protections = Collections.unmodifiableSortedSet(protections.stream()
                .filter(resources.keySet()::contains)
                .collect(Collectors.toCollection(TreeSet::new)));
        resources = Collections.unmodifiableSortedMap(new TreeMap<>(resources));
        outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
        releases = Collections.unmodifiableSortedMap(new TreeMap<>(releases));
    }

    /** Creates a state in which nothing has been released or protected. */
    public State(
            String lineage,
            long serial,
            String topology,
            SortedMap<Address, ResourceState> resources,
            SortedMap<String, Value> outputs) {
        this(lineage, serial, topology, resources, outputs, new TreeMap<>(), new TreeSet<>());
    }

    /** Returns a state without resources or outputs, at serial 0. */
    public static State empty(String lineage, String topology) {
        return new State(lineage, 0, topology, new TreeMap<>(), new TreeMap<>());
    }

    /** Returns the state of a resource, or empty if it is not in the state. */
    public Optional<ResourceState> resource(Address address) {
        return Optional.ofNullable(resources.get(address));
    }

    /** Returns the direct dependencies that the state records for a resource. One that is not in the state has none. */
    public Set<Address> dependencies(Address address) {
        return resource(address).<Set<Address>>map(ResourceState::dependencies).orElse(Set.of());
    }

    /** Returns the number of resources, without provider configurations and data sources. */
    public int resourceCount() {
        return (int) resources.keySet().stream()
                .filter(address -> !Kinds.isPassive(address.kind()))
                .count();
    }

    /** Returns a copy with one resource added or replaced. */
    public State with(ResourceState resourceState) {
        TreeMap<Address, ResourceState> updated = new TreeMap<>(resources);
        updated.put(resourceState.address(), resourceState);
        return withResources(updated);
    }

    /** Returns a copy without one resource. */
    public State without(Address address) {
        TreeMap<Address, ResourceState> remaining = new TreeMap<>(resources);
        remaining.remove(address);
        return withResources(remaining);
    }

    public State withResources(SortedMap<Address, ResourceState> others) {
        return new State(lineage, serial, topology, others, outputs, releases, protections);
    }

    /** Returns the same content under another lineage, serial and topology name. */
    public State withHeader(String newLineage, long newSerial, String newTopology) {
        return new State(newLineage, newSerial, newTopology, resources, outputs, releases, protections);
    }

    /**
     * Returns whether no plan has ever been applied to this state. A plan creates such a state whenever it finds none,
     * including after the real state was lost.
     */
    public boolean isNeverApplied() {
        return serial == 0 && resources.isEmpty();
    }

    /**
     * Returns the values with which this state's resources are labeled, for a topology of the given name.
     *
     * @throws UserError if the state's resources were created under another topology name, because they can only be
     *     found by that name
     */
    public Ownership ownership(String topologyName) {
        if (!resources.isEmpty() && !topology.equals(topologyName)) {
            throw new UserError("The topology is named \"" + topologyName
                    + "\", but the resources in its state were created under the name \"" + topology
                    + "\" and can only be found by that name. Nothing was changed. Set skep { name = \"" + topology
                    + "\" } in the topology, or destroy it under that name before you rename it.");
        }
        return new Ownership(topologyName, lineage);
    }

    /** Returns the deposed instances of a resource. */
    public List<ResourceState> deposed(Address address) {
        Address first = address.block().deposed(0);
        return resources.tailMap(first).values().stream()
                .takeWhile(
                        other -> other.address().withoutDeposedSuffix().block().equals(address.block()))
                .filter(other -> other.address().key().equals(address.key()))
                .toList();
    }

    /** Returns a free address under which to store the deposed instance during a create-before-destroy replacement. */
    public Address nextDeposedAddress(Address address) {
        int number = 1;
        while (resources.containsKey(address.deposed(number))) {
            number++;
        }
        return address.deposed(number);
    }
}
