package io.skep.provision.ssh.auth;

import io.skep.plans.remote.RemoteException;

/** The host answered and proved itself, but did not let us in. While a host boots its keys may not be in place yet. */
public final class LoginRejectedException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final int connections;

    LoginRejectedException(String message, int connections) {
        super(message, false);
        this.connections = connections;
    }

    /** The refusal of a jump, as seen from a host behind it. That host has refused nothing. */
    public LoginRejectedException(String message, LoginRejectedException cause) {
        super(message, false, cause);
        this.connections = 0;
    }

    /** How many connections the host refused in this attempt. */
    public int connections() {
        return connections;
    }
}
