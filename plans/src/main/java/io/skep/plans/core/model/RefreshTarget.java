package io.skep.plans.core.model;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;

/**
 * A resource to read, with its desired spec and its stored spec. At least one of the two is present.
 *
 * @param outputs the stored outputs; empty if the resource is not in the state
 */
public record RefreshTarget(Address address, Optional<Entries> desired, Optional<Entries> stored, Entries outputs) {

    /** Returns the spec that identifies the object to read: the stored one if present, otherwise the desired one. */
    public Entries spec() {
        return stored.or(() -> desired).orElse(Entries.NONE);
    }
}
