package io.skep.drivers.google;

import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;

/** Thrown when Google rejects a request because a quota is exceeded or a zone is out of capacity. */
final class GoogleCapacityException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String errorCode;
    private final String errorMessage;

    /**
     * Creates an exception from Google's error.
     *
     * @param errorCode Google's error code, such as {@code QUOTA_EXCEEDED}
     */
    GoogleCapacityException(String errorCode, String errorMessage, String message) {
        super(message, false);
        this.errorCode = errorCode;
        this.errorMessage = errorMessage;
    }

    /**
     * Returns the shortage that this failure reports for a machine type. A quota applies to the zone's region, whereas
     * capacity is specific to the zone.
     */
    CapacityShortage toShortage(String project, String zone, String machineType) {
        return GoogleErrors.QUOTA_REASONS.contains(errorCode)
                ? new CapacityShortage(
                        machineType,
                        zone.replaceFirst("-[a-z]+$", ""),
                        errorCode,
                        errorMessage,
                        "Request an increase on the \"Quotas\" page of project " + project
                                + ", use zones in another region, or destroy resources that you no longer need.")
                : new CapacityShortage(
                        machineType,
                        zone,
                        errorCode,
                        errorMessage,
                        "Choose other zones or another machine_type, or run `skep apply` again later.");
    }
}
