package io.skep.drivers.digitalocean;

import io.skep.plans.remote.RemoteException;

/** DigitalOcean answered, and not with what it was asked for. */
final class DigitalOceanApiException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String said;

    DigitalOceanApiException(int status, String said, String message) {
        super(message, status == 429 || status >= 500);
        this.status = status;
        this.said = said;
    }

    /** DigitalOcean's own sentence; empty where it said none. */
    String said() {
        return said;
    }

    int status() {
        return status;
    }
}
