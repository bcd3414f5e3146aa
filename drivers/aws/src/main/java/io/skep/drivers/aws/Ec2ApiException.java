package io.skep.drivers.aws;

import io.skep.plans.remote.RemoteException;

/** Signals an error response from EC2. The error code identifies the cause. */
final class Ec2ApiException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final String said;

    Ec2ApiException(String code, String said, String message, boolean retryable) {
        super(message, retryable);
        this.code = code;
        this.said = said;
    }

    /** Returns the error message from AWS, or an empty string if there was none. */
    String said() {
        return said;
    }

    /** Returns the EC2 error code, such as {@code InvalidGroup.Duplicate}. */
    String code() {
        return code;
    }

    /** Returns whether the resource does not exist or is not visible yet. */
    boolean notFound() {
        return code.endsWith(".NotFound");
    }
}
