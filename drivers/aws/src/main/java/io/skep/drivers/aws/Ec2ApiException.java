package io.skep.drivers.aws;

import io.skep.plans.remote.RemoteException;

/** Amazon answered a request with an error; its code tells callers which one. */
final class Ec2ApiException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final String said;

    Ec2ApiException(String code, String said, String message, boolean retryable) {
        super(message, retryable);
        this.code = code;
        this.said = said;
    }

    /** Amazon's own sentence; empty where it said none. */
    String said() {
        return said;
    }

    /** {@code InvalidGroup.Duplicate}. */
    String code() {
        return code;
    }

    /** Whether there is no such thing, or Amazon does not show it yet. */
    boolean notFound() {
        return code.endsWith(".NotFound");
    }
}
