package io.skep.plans.release;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * What a rollback has taken back, so that an apply does not release it again.
 *
 * @param from the number of the release that was rolled back
 * @param lifted whether the next apply may release it again
 * @param services the services of that release, each with the ways in which it departs from the kept release that it went back to
 * @param unreached the planned specs of those that the release was to change, and that have not converged with it. One that it was to remove has an empty spec.
 * @param contents the names that the stack's secrets and configs had in the swarm at the time of the rollback
 * @param excluded the services that the user has left out of the rollback
 */
public record Hold(
        long from,
        boolean lifted,
        SortedMap<Address, Entries> services,
        SortedMap<Address, Entries> unreached,
        SortedMap<Address, String> contents,
        SortedSet<Address> excluded) {

    public Hold withLifted() {
        return new Hold(from, /* lifted= */ true, services, unreached, contents, excluded);
    }

    Hold withUnreached(SortedMap<Address, Entries> specs) {
        return new Hold(from, lifted, services, specs, contents, excluded);
    }
}
