package io.skep.provision.ssh.auth;

import io.skep.plans.remote.RemoteException;

/**
 * Thrown when a host passes host key verification but rejects the login. A booting host may not have installed its
 * authorized keys yet.
 */
public final class LoginRejectedException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final int connections;

    LoginRejectedException(String message, int connections) {
        super(message, false);
        this.connections = connections;
    }

    /**
     * Wraps a jump host's rejection as a failure to reach the host behind it. The count of rejected connections is
     * zero, because that host was never contacted.
     */
    public LoginRejectedException(String message, LoginRejectedException cause) {
        super(message, false, cause);
        this.connections = 0;
    }

    /** Returns how many connections the host rejected in this attempt. */
    public int connections() {
        return connections;
    }
}
