package io.skep.plans.remote;

/**
 * A cloud makes no machine because it has none to give, or because the account may have no more. Many hosts of a plan may meet the same, so the
 * message is short, and who tells of all of them takes the rest from the {@link CapacityShortage}. Trying again at once would not help.
 */
public final class CapacityException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final CapacityShortage shortage;

    public CapacityException(CapacityShortage shortage) {
        super(
                "No " + shortage.machine() + " is to be had in " + shortage.place() + " (" + shortage.word() + ")",
                false);
        this.shortage = shortage;
    }

    public CapacityShortage shortage() {
        return shortage;
    }
}
