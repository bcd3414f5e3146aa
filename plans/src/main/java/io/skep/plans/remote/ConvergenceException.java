package io.skep.plans.remote;

import java.util.List;

/**
 * All that was asked for was sent, and the cluster ended elsewhere: an update was rolled back, tasks find no node. {@code
 * ending} is one word for how, which scripts can tell apart by the exit code that {@code cli} gives it. Trying again at once
 * would not help.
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

    /** How it ended: {@code rolled-back}. */
    public String ending() {
        return ending;
    }

    /** What the user's programs printed before they failed. It is shown, but never written to the journal. */
    public List<String> output() {
        return output;
    }
}
