package io.skep.drivers.google;

import io.skep.plans.remote.RemoteException;

/** Nobody here has logged in to Google, or what they logged in with cannot be read. */
final class MissingCredentialsException extends RemoteException {
    private static final long serialVersionUID = 1L;

    MissingCredentialsException(String message) {
        super(message, false);
    }
}
