package io.skep.plans.core.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A resource that the topology declares.
 *
 * @param spec the desired attributes with defaults filled in; skep never changes them, and does not manage absent ones
 * @param dependencies the resources that must be created before this one and destroyed after it
 * @param location the source location, such as {@code main.hcl:12:1}; empty if the resource has no block of its own
 */
public record Resource(
        Address address,
        Entries spec,
        @JsonProperty("needs") SortedSet<Address> dependencies,
        @JsonProperty("place") String location) {
    public Resource {
        dependencies = dependencies.isEmpty()
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(new TreeSet<>(dependencies));
    }

    /** Returns a copy with another spec. */
    public Resource withSpec(Entries newSpec) {
        return newSpec.equals(spec) ? this : new Resource(address, newSpec, dependencies, location);
    }

    /** Returns a copy with other dependencies. */
    public Resource withDependencies(Collection<Address> others) {
        return new Resource(address, spec, new TreeSet<>(others), location);
    }

    /** Returns a copy with one more dependency. */
    public Resource dependingOn(Address other) {
        return dependingOn(List.of(other));
    }

    /** Returns a copy with further dependencies. */
    public Resource dependingOn(Collection<Address> others) {
        return withDependencies(
                Stream.concat(dependencies.stream(), others.stream()).toList());
    }

    /** Returns a copy that also depends on the resources whose outputs the unknown parts of a value wait for. */
    public Resource dependingOnOriginsOf(Value value) {
        return dependingOn(Address.originsOf(value).toList());
    }
}
