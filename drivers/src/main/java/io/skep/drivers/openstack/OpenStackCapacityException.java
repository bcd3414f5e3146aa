package io.skep.drivers.openstack;

import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/**
 * Signals that a quota is exhausted or that no compute host has capacity. Nova has no error codes for these cases, so
 * they are recognized by the start of its messages.
 */
final class OpenStackCapacityException extends RemoteException {
    private static final long serialVersionUID = 1L;

    static final String QUOTA = "Quota exceeded";
    static final String ROOM = "No valid host was found";

    private final String word;
    private final String said;

    /**
     * Creates the exception.
     *
     * @param word the cloud's term for the cause: {@link #QUOTA}, {@link #ROOM} or Neutron's {@code OverQuota}
     */
    OpenStackCapacityException(String word, String said, String message) {
        super(message, false);
        this.word = word;
        this.said = said;
    }

    /**
     * Describes the shortage for a requested flavor. A quota applies to the project in the whole region, whereas
     * capacity is specific to a zone.
     */
    CapacityShortage shortage(String flavor, String region, Optional<String> zone) {
        return word.equals(ROOM)
                ? new CapacityShortage(
                        flavor, zone.orElse(region), word, said, "Choose another zone or flavor, or run `skep apply` again later.")
                : new CapacityShortage(flavor, region, word, said, "Request a larger quota, or destroy resources that you no longer need.");
    }
}
