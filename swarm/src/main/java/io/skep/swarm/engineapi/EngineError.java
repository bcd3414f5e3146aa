package io.skep.swarm.engineapi;

import io.skep.plans.remote.RemoteException;
import java.util.List;

/**
 * An error response from an engine. The message names the host and quotes the engine's message. The error is retryable
 * if the swarm temporarily has no leader or the node is not a manager, because another manager may succeed.
 */
public final class EngineError extends RemoteException {
    private static final long serialVersionUID = 1L;
    private static final List<String> TRANSIENT_MESSAGES = List.of(
            "does not have a leader",
            "DeadlineExceeded",
            "deadline exceeded",
            "code = Unavailable",
            "code = Canceled",
            "raft: stopped",
            "update out of sequence",
            "not a swarm manager");

    private final int status;
    private final String engineMessage;

    /**
     * Creates an error for an HTTP status from the engine on {@code host}. {@code request} is the method and path,
     * without the body.
     */
    public EngineError(String host, String request, int status, String engineMessage) {
        super(
                host + ": " + engineMessage + " (" + request + " returned " + status + ")",
                isTransient(status, engineMessage));
        this.status = status;
        this.engineMessage = engineMessage;
    }

    public int status() {
        return status;
    }

    /** Returns the engine's error message. */
    public String engineMessage() {
        return engineMessage;
    }

    /** Returns whether another client changed the object after it was read. */
    public boolean isOutOfSequence() {
        return engineMessage.contains("update out of sequence");
    }

    private static boolean isTransient(int status, String engineMessage) {
        return status == 503 || (status >= 500 && TRANSIENT_MESSAGES.stream().anyMatch(engineMessage::contains));
    }
}
