package io.skep.plans.core.state;

import io.skep.plans.apply.Ownership;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What skep owns in one topology; immutable. The stored form is a snapshot plus the journal written since, and this is
 * their replay.
 *
 * @param lineage a UUID given once, when the state began
 * @param serial grows with every apply that began
 * @param topology the topology's name
 * @param outputs the values of the topology's outputs after the last apply; secrets masked
 */
public record State(
        String lineage,
        long serial,
        String topology,
        SortedMap<Address, ResourceState> resources,
        SortedMap<String, Value> outputs) {

    public State {
        resources = Collections.unmodifiableSortedMap(new TreeMap<>(resources));
        outputs = Collections.unmodifiableSortedMap(new TreeMap<>(outputs));
    }

    /** What is recorded of a resource. */
    public Optional<ResourceState> recorded(Address address) {
        return Optional.ofNullable(resources.get(address));
    }

    /** The same with one resource recorded. */
    public State with(ResourceState recorded) {
        TreeMap<Address, ResourceState> more = new TreeMap<>(resources);
        more.put(recorded.address(), recorded);
        return new State(lineage, serial, topology, more, outputs);
    }

    /** The same without one resource. */
    public State without(Address address) {
        TreeMap<Address, ResourceState> fewer = new TreeMap<>(resources);
        fewer.remove(address);
        return new State(lineage, serial, topology, fewer, outputs);
    }

    /** Returns whether nothing was ever applied: the first plan creates such a state, also in place of one that was lost. */
    public boolean neverApplied() {
        return serial == 0 && resources.isEmpty();
    }

    /**
     * Returns the labels that mark this state's resources, for a topology of the given name.
     *
     * @throws UserError if the state has resources that were created under another name, which is the only one that finds them
     */
    public Ownership ownership(String topologyName) {
        if (!resources.isEmpty() && !topology.equals(topologyName)) {
            throw new UserError("The topology is called \"" + topologyName
                    + "\", but everything in its state was made under the name \""
                    + topology + "\" and can only be found by it. Nothing was done. Set skep { name = \""
                    + topology
                    + "\" } in the topology, or destroy it under that name before it gets the new one.");
        }
        return new Ownership(topologyName, lineage);
    }
}
