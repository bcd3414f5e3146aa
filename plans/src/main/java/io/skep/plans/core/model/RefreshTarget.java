package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A resource to read, with its desired spec and its stored spec. At least one of the two is present.
 *
 * @param outputs the stored outputs; empty if the resource is not in the state
 * @param pending whether an earlier apply started to change the resource and is not known to have finished
 */
public record RefreshTarget(
        Address address, Optional<Entries> desired, Optional<Entries> stored, Entries outputs, boolean pending) {

    /** Creates a target that no apply has left unfinished. */
    public RefreshTarget(Address address, Optional<Entries> desired, Optional<Entries> stored, Entries outputs) {
        this(address, desired, stored, outputs, false);
    }

    /** Returns the spec that identifies the object to read: the stored one if present, otherwise the desired one. */
    public Entries spec() {
        return stored.or(() -> desired).orElse(Entries.NONE);
    }

    /**
     * Gives access to the other targets of a refresh. The refresh puts this object in its cache, so that a resource
     * type can read many resources in one request.
     *
     * @param dependencies the configured and stored dependencies of each resource that the refresh reads
     */
    public record Lookup(Map<Address, SortedSet<Address>> dependencies, Function<Address, RefreshTarget> targets) {

        /** Returns the matching targets that depend on a resource, with the values that are known by now. */
        public Stream<RefreshTarget> dependentsOf(Address dependency, Predicate<Address> filter) {
            return dependencies.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(dependency) && filter.test(entry.getKey()))
                    .map(entry -> targets.apply(entry.getKey()));
        }
    }
}
