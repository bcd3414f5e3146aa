package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What the state knows of one resource.
 *
 * @param spec what was asked for when it was last settled. While it is made or changed, what is being asked for laid over that, so that
 *     nothing skep once set is forgotten before it is gone.
 * @param outputs facts learned about it
 * @param needs what it needed then, so that it can be removed in the right order when the topology no longer names it
 * @param progress how far the last act on it came
 * @param since serial of the apply that began the act under way and was cut short by no failure of its own; 0 where there is none. A
 *     resumed act finds its detached commands again by it.
 */
public record ResourceState(
        Address address, Entries spec, Entries outputs, SortedSet<Address> needs, ResourceStatus progress, long since) {
    public ResourceState {
        needs = Collections.unmodifiableSortedSet(new TreeSet<>(needs));
    }

    /** A resource that has reached what was planned. */
    public static ResourceState settled(Address address, Entries spec, Entries outputs, SortedSet<Address> needs) {
        return new ResourceState(address, spec, outputs, needs, ResourceStatus.SETTLED, 0);
    }

    /** Whether an act on it was begun and the whole change is not done: the next plan looks before it believes. */
    public boolean pending() {
        return progress != ResourceStatus.SETTLED;
    }

    /** The same with more outputs; those that are nothing now are forgotten. */
    public ResourceState learned(Entries more) {
        return new ResourceState(address, spec, outputs.learned(more), needs, progress, since);
    }

    /** The same after a step of it failed: when it is tried again, it is tried anew. */
    public ResourceState failed() {
        return new ResourceState(address, spec, outputs, needs, progress, 0);
    }

    /** The same under another address. */
    public ResourceState at(Address other) {
        return new ResourceState(other, spec, outputs, needs, progress, since);
    }

    /** The same where something it needs has another address. */
    public ResourceState needing(Address from, Address to) {
        TreeSet<Address> changed = new TreeSet<>(needs);
        changed.remove(from);
        changed.add(to);
        return new ResourceState(address, spec, outputs, changed, progress, since);
    }
}
