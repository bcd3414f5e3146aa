package io.skep.drivers.hetzner;

import io.skep.plans.remote.RemoteException;

/** An error response from the Hetzner Cloud API. */
final class HetznerApiException extends RemoteException {
    private static final long serialVersionUID = 1L;
    private final String code;

    HetznerApiException(String code, String message, boolean retryable) {
        super(message, retryable);
        this.code = code;
    }

    /** Returns Hetzner's error code, such as {@code not_found}. */
    String code() {
        return code;
    }
}
