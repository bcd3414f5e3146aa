package io.skep.plans.remote;

import java.util.List;

/**
 * Thrown when every request was sent but the cluster did not reach the desired state, for example because an update was
 * rolled back or tasks cannot be scheduled. {@code outcome} is a one-word identifier, which {@code cli} maps to an exit
 * code for scripts. An immediate retry would not help.
 */
public final class ConvergenceException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String outcome;
    private final transient List<String> output;

    public ConvergenceException(String message, String outcome) {
        this(message, outcome, List.of());
    }

    public ConvergenceException(String message, String outcome, List<String> output) {
        super(message, false);
        this.output = List.copyOf(output);
        this.outcome = outcome;
    }

    /** Returns the outcome, such as {@code rolled-back}. */
    public String outcome() {
        return outcome;
    }

    /**
     * Returns what the user's programs printed before they failed. It is displayed, but never written to the journal.
     */
    public List<String> output() {
        return output;
    }
}
