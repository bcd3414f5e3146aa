package io.skep.plans.core.deferral;

import io.skep.plans.core.model.Change;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * A change that waits, because a host does not answer.
 *
 * @param reason a clause without a period, such as {@code it needs bravo, which does not answer}
 * @param waitsFor the deferred changes that hold this one back; empty if it is deferred for a reason of its own
 */
public record Deferral(OmittedChange change, String reason, List<Address> waitsFor) {
    public Deferral {
        waitsFor = List.copyOf(waitsFor);
    }

    /** Defers a change for a reason of its own. */
    public static Deferral of(Change change, String reason) {
        return new Deferral(OmittedChange.of(change), reason, List.of());
    }

    /** Defers a change that cannot be made before another deferred one. */
    static Deferral behind(Address other, Change change, String reason) {
        return new Deferral(OmittedChange.of(change), reason, List.of(other));
    }

    public Address address() {
        return change.address();
    }
}
