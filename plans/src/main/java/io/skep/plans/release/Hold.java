package io.skep.plans.release;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * What a rollback has taken back, so that an apply does not release it again.
 *
 * @param from the number of the release that was rolled back
 * @param lifted whether the next apply may release it again
 * @param services the services of that release, each with the ways in which it departs from the kept release that it went back to
 * @param unreached the planned specs of those that the release was to change, and that have not converged with it. One that it was to remove has an empty spec.
 * @param contents the names that the stack's secrets and configs had in the swarm at the time of the rollback
 * @param excluded the services that the user has left out of the rollback
 * @param beforeFix the stored specs of the services, images, secrets and configs as they were when new code began to be released.
 *     That release overwrites them in the state, and the hold needs them if it fails.
 */
public record Hold(
        long from,
        boolean lifted,
        SortedMap<Address, Entries> services,
        SortedMap<Address, Entries> unreached,
        SortedMap<Address, String> contents,
        SortedSet<Address> excluded,
        SortedMap<Address, Entries> beforeFix) {

    public Hold withLifted() {
        return new Hold(from, /* lifted= */ true, services, unreached, contents, excluded, beforeFix);
    }

    public Hold withBeforeFix(SortedMap<Address, Entries> specs) {
        return new Hold(from, lifted, services, unreached, contents, excluded, specs);
    }

    /** Returns the hold without what it knows of the latest release that was rolled back, so that {@link #beforeFix} alone tells. */
    public Hold asBeforeFix() {
        return new Hold(from, lifted, services, new TreeMap<>(), new TreeMap<>(), excluded, beforeFix);
    }

    Hold withUnreached(SortedMap<Address, Entries> specs) {
        return new Hold(from, lifted, services, specs, contents, excluded, beforeFix);
    }
}
