package io.skep.plans.remote;

import java.util.List;

/**
 * Thrown when every request was sent but the cluster did not reach the desired state, for example because an update was
 * rolled back or tasks cannot be scheduled. {@code outcome} is a one-word identifier, which {@code cli} maps to an exit
 * code for scripts. An immediate retry would not help.
 */
public final class ConvergenceException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String ending;
    private final transient List<String> output;

    public ConvergenceException(String message, String ending) {
        this(message, ending, List.of());
    }

    public ConvergenceException(String message, String ending, List<String> output) {
        super(message, false);
        this.output = List.copyOf(output);
        this.ending = ending;
    }

    /** Returns the outcome, such as {@code rolled-back}. */
    public String ending() {
        return ending;
    }

    /**
     * Returns what the user's programs printed before they failed. It is displayed, but never written to the journal.
     */
    public List<String> output() {
        return output;
    }
}
