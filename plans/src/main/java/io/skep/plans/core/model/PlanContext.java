package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.SortedSet;

/** The rest of the plan, as a resource type sees it while it names its steps. */
public interface PlanContext {

    /** Addresses of a kind that will exist when the plan is carried out. */
    SortedSet<Address> wanted(String kind);

    /** The wanted spec of a resource. */
    Optional<Entries> spec(Address address);

    /** Where a resource is written; empty for what has no line of its own. */
    default Optional<String> place(Address address) {
        return Optional.empty();
    }

    /** A resource for people, with its place where it has one: {@code service.web (main.hcl:7:1)}. */
    default String told(Address address) {
        return address + place(address).map(place -> " (" + place + ")").orElse("");
    }

    /** What was seen of a resource; {@link Observed.Absent} where nothing was looked at. */
    Observed seen(Address address);

    /** The change planned for a resource; a no-op where there is none. */
    Change change(Address address);

    /** Whether making or changing a resource was begun by an earlier apply and not seen to end. */
    default boolean begun(Address address) {
        return false;
    }
}
