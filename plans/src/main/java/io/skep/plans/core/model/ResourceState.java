package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The stored state of one resource.
 *
 * @param spec the last spec that was fully applied. During a create or update, the new spec is laid over it, so that
 *     skep remembers every attribute that it has set until the attribute is removed.
 * @param outputs the values learned about the resource, such as IDs and addresses
 * @param needs its dependencies at that time, which order its destruction once it is no longer in the topology
 * @param progress the status of the last change to it
 * @param since the serial of the apply that started the pending change, or 0 if there is none or one of its own steps
 *     failed. A resumed step uses it to find its detached commands.
 */
public record ResourceState(
        Address address, Entries spec, Entries outputs, SortedSet<Address> needs, ResourceStatus progress, long since) {
    public ResourceState {
        needs = Collections.unmodifiableSortedSet(new TreeSet<>(needs));
    }

    /** Creates the state of a resource whose change is complete. */
    public static ResourceState settled(Address address, Entries spec, Entries outputs, SortedSet<Address> needs) {
        return new ResourceState(address, spec, outputs, needs, ResourceStatus.SETTLED, 0);
    }

    /**
     * Returns whether a change was started but not completed, in which case the next plan cannot trust the stored
     * values.
     */
    public boolean pending() {
        return progress != ResourceStatus.SETTLED;
    }

    /** Returns a copy with the given outputs merged in. A null value removes an output. */
    public ResourceState learned(Entries more) {
        return new ResourceState(address, spec, outputs.learned(more), needs, progress, since);
    }

    /**
     * Returns the state after one of the resource's steps has failed, so that a retry starts over instead of resuming.
     */
    public ResourceState failed() {
        return new ResourceState(address, spec, outputs, needs, progress, 0);
    }

    /** Returns a copy with another address. */
    public ResourceState at(Address other) {
        return new ResourceState(other, spec, outputs, needs, progress, since);
    }

    /** Returns a copy in which a dependency has moved to another address. */
    public ResourceState needing(Address from, Address to) {
        TreeSet<Address> changed = new TreeSet<>(needs);
        changed.remove(from);
        changed.add(to);
        return new ResourceState(address, spec, outputs, changed, progress, since);
    }
}
