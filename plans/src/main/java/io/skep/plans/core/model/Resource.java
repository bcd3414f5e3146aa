package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A resource that the topology declares.
 *
 * @param spec the desired attributes with defaults filled in; skep never changes them, and does not manage absent ones
 * @param needs the resources that must be created before this one and destroyed after it
 * @param place the source location, such as {@code main.hcl:12:1}; empty if the resource has no block of its own
 */
public record Resource(Address address, Entries spec, SortedSet<Address> needs, String place) {
    public Resource {
        needs = needs.isEmpty()
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(new TreeSet<>(needs));
    }

    /** Returns a copy with another spec. */
    public Resource with(Entries other) {
        return other.equals(spec) ? this : new Resource(address, other, needs, place);
    }
}
