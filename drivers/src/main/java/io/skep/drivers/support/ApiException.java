package io.skep.drivers.support;

import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;
import java.util.function.Predicate;

/** Signals an error response or an unreadable response from a cloud's JSON API. */
public final class ApiException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String reason;

    public ApiException(int status, String reason, String message) {
        this(status, reason, message, HttpTransport.isTransient(status));
    }

    public ApiException(int status, String reason, String message, boolean retryable) {
        super(message, retryable);
        this.status = status;
        this.reason = reason;
    }

    public int status() {
        return status;
    }

    /** Returns the cloud's error code or, if it has no codes, its message. Empty if it gave neither. */
    public String reason() {
        return reason;
    }

    /** Returns the result of a call, or empty if the cloud refuses it with an expected error. */
    public static <T> Optional<T> tolerate(Predicate<ApiException> isExpected, ApiCall<T> call)
            throws RemoteException, InterruptedException {
        try {
            return Optional.of(call.call());
        } catch (ApiException e) {
            if (isExpected.test(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Cuts a cloud's message to a length that fits into skep's own. */
    public static String abbreviate(String line) {
        return line.length() <= 200 ? line : line.substring(0, 200) + "...";
    }
}
