package io.skep.drivers.google;

import io.skep.plans.remote.RemoteException;

/** Thrown when the configured Google credentials cannot be read. */
final class InvalidCredentialsException extends RemoteException {
    private static final long serialVersionUID = 1L;

    InvalidCredentialsException(String message) {
        super(message, false);
    }
}
