package io.skep.drivers.google;

import io.skep.plans.remote.RemoteException;

/** Thrown when no Google credentials are available or they cannot be read. */
final class MissingCredentialsException extends RemoteException {
    private static final long serialVersionUID = 1L;

    MissingCredentialsException(String message) {
        super(message, false);
    }
}
