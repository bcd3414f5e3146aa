package io.skep.plans.remote;

/**
 * Thrown when a cloud cannot create a machine because it is out of capacity or the account has reached a quota. An
 * immediate retry would not help.
 *
 * <p>Many hosts of a plan may fail the same way, so the message is short; the summary for all of them takes its details
 * from the {@link CapacityShortage}.
 */
public final class CapacityException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final CapacityShortage shortage;

    public CapacityException(CapacityShortage shortage) {
        super(
                "No " + shortage.machineType() + " is available in " + shortage.location() + " (" + shortage.errorCode()
                        + ")",
                false);
        this.shortage = shortage;
    }

    public CapacityShortage shortage() {
        return shortage;
    }
}
