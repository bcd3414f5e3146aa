package io.skep.drivers.google;

import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;

/** Thrown when Google rejects a request because a quota is exceeded or a zone is out of capacity. */
final class GoogleCapacityException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String word;
    private final String said;

    /**
     * Creates an exception from Google's error.
     *
     * @param word Google's error code, such as {@code QUOTA_EXCEEDED}
     */
    GoogleCapacityException(String word, String said, String message) {
        super(message, false);
        this.word = word;
        this.said = said;
    }

    /**
     * Describes this failure for a caller that requested a machine. A quota error is reported for the region, and a
     * lack of capacity for the zone.
     */
    CapacityShortage shortage(String project, String zone, String machine) {
        return GoogleErrors.QUOTA.contains(word)
                ? new CapacityShortage(
                        machine,
                        zone.replaceFirst("-[a-z]+$", ""),
                        word,
                        said,
                        "Request an increase on the \"Quotas\" page of project " + project + ", use zones in another region, or destroy resources that you no longer need.")
                : new CapacityShortage(
                        machine, zone, word, said, "Choose other zones or another machine_type, or run `skep apply` again later.");
    }
}
