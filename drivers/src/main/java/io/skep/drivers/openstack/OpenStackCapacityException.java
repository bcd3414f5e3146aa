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

    static final String QUOTA_EXCEEDED = "Quota exceeded";
    static final String NO_VALID_HOST = "No valid host was found";

    private final String code;
    private final String apiMessage;

    /**
     * Creates the exception.
     *
     * @param code the cloud's term for the cause: {@link #QUOTA_EXCEEDED}, {@link #NO_VALID_HOST} or Neutron's {@code OverQuota}
     */
    OpenStackCapacityException(String code, String apiMessage, String message) {
        super(message, false);
        this.code = code;
        this.apiMessage = apiMessage;
    }

    /**
     * Describes the shortage for a requested flavor. A quota applies to the project in the whole region, whereas
     * capacity is specific to a zone.
     */
    CapacityShortage shortage(String flavor, String region, Optional<String> zone) {
        return code.equals(NO_VALID_HOST)
                ? new CapacityShortage(
                        flavor,
                        zone.orElse(region),
                        code,
                        apiMessage,
                        "Choose another zone or flavor, or run `skep apply` again later.")
                : new CapacityShortage(
                        flavor,
                        region,
                        code,
                        apiMessage,
                        "Request a larger quota, or destroy resources that you no longer need.");
    }
}
