package io.skep.plans.release;

import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The way of a stack to another release, from when it begins until its last service has converged. A release may take several
 * applies.
 *
 * @param target the release that is live afterwards
 * @param leavesWhole whether the live release still ran whole when this apply began, so that what runs is the thing to keep
 * @param awaited the services that have yet to converge. In a release each has its planned spec, which is empty for a removal.
 * @param begun the services that a release has begun to change, in any of its applies
 * @param reached those of them that have converged
 */
public record Transition(
        Purpose purpose,
        Release target,
        boolean leavesWhole,
        SortedMap<Address, Entries> awaited,
        SortedSet<Address> begun,
        SortedSet<Address> reached) {

    /** Why a stack leaves its live release. */
    public enum Purpose {
        RELEASE,
        ROLLBACK,
        /** All of its services are removed, and the record goes with the last. */
        REMOVAL
    }

    /** Returns a transition that has changed nothing yet. */
    public static Transition to(Purpose purpose, Release target, SortedMap<Address, Entries> awaited) {
        return new Transition(purpose, target, /* leavesWhole= */ true, awaited, new TreeSet<>(), new TreeSet<>());
    }

    /** Returns whether the services may no longer run the live release. */
    public boolean hasBegun() {
        return !leavesWhole || !begun.isEmpty() || purpose == Purpose.ROLLBACK;
    }

    /** Returns this transition as the continuation of one that has not ended. */
    public Transition following(Transition earlier) {
        return earlier.purpose == Purpose.ROLLBACK
                ? new Transition(purpose, target, /* leavesWhole= */ false, awaited, begun, reached)
                : new Transition(purpose, target, !earlier.hasBegun(), awaited, earlier.begun, earlier.reached);
    }

    public Transition withAwaited(SortedMap<Address, Entries> services) {
        return new Transition(purpose, target, leavesWhole, services, begun, reached);
    }

    Transition withOrigin(ReleaseOrigin origin) {
        Release named = new Release(target.number(), target.previous(), Optional.of(origin));
        return new Transition(purpose, named, leavesWhole, awaited, begun, reached);
    }

    Transition advanced(Set<Address> changing, Set<Address> converged) {
        SortedMap<Address, Entries> stillAwaited = new TreeMap<>(awaited);
        TreeSet<Address> nowBegun = new TreeSet<>(begun);
        TreeSet<Address> nowReached = new TreeSet<>(reached);
        awaited.keySet().stream().filter(changing::contains).forEach(nowBegun::add);
        awaited.keySet().stream().filter(converged::contains).forEach(nowReached::add);
        stillAwaited.keySet().removeIf(converged::contains);
        return new Transition(purpose, target, leavesWhole, stillAwaited, nowBegun, nowReached);
    }
}
