package io.skep.drivers.openstack;

import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/**
 * A quota is used up, or no machine of the cloud has room. Nova has no codes for these two: they are known by how its sentences begin.
 */
final class OpenStackCapacityException extends RemoteException {
    private static final long serialVersionUID = 1L;

    static final String QUOTA = "Quota exceeded";
    static final String ROOM = "No valid host was found";

    private final String word;
    private final String said;

    /** @param word the cloud's own for the reason: one of these, or {@code OverQuota}, as Neutron names it */
    OpenStackCapacityException(String word, String said, String message) {
        super(message, false);
        this.word = word;
        this.said = said;
    }

    /** The same for who asked for a server. A quota is the project's in the whole region, room is that of a zone. */
    CapacityShortage shortage(String flavor, String region, Optional<String> zone) {
        return word.equals(ROOM)
                ? new CapacityShortage(
                        flavor, zone.orElse(region), word, said, "Write another zone or flavor, or apply again later.")
                : new CapacityShortage(flavor, region, word, said, "Ask for a larger quota, or destroy what is not needed.");
    }
}
