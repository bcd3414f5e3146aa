package io.skep.drivers;

import io.skep.plans.remote.RemoteException;

/**
 * What a driver needs on this machine is missing: a program, a running engine or credentials. A host that is not in the state is then assumed not
 * to exist, and a host that is in the state is unreachable.
 */
public final class DriverUnavailableException extends RemoteException {
    private static final long serialVersionUID = 1L;

    public DriverUnavailableException(String message) {
        super(message, false);
    }
}
