package io.skep.drivers.google;

import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;

/** Google refused something because a quota or a zone has no more of it. */
final class GoogleCapacityException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String word;
    private final String said;

    /** @param word Google's own for the reason: {@code QUOTA_EXCEEDED} */
    GoogleCapacityException(String word, String said, String message) {
        super(message, false);
        this.word = word;
        this.said = said;
    }

    /** The same for who asked for a machine. A quota is the region's, for want of machines the zone counts. */
    CapacityShortage shortage(String project, String zone, String machine) {
        return GoogleErrors.QUOTA.contains(word)
                ? new CapacityShortage(
                        machine,
                        zone.replaceFirst("-[a-z]+$", ""),
                        word,
                        said,
                        "Ask for more on the page \"Quotas\" of project " + project
                                + ", take zones of another region, or destroy what is not needed.")
                : new CapacityShortage(
                        machine, zone, word, said, "Write other zones or another machine_type, or apply again later.");
    }
}
