package io.skep.drivers.digitalocean;

import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.RemoteException;

/** Signals an error response or an unreadable response from the DigitalOcean API. */
final class DigitalOceanApiException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String apiMessage;

    DigitalOceanApiException(int status, String apiMessage, String message) {
        super(message, HttpTransport.isTransient(status));
        this.status = status;
        this.apiMessage = apiMessage;
    }

    /** Returns the error message from DigitalOcean, or an empty string if there was none. */
    String apiMessage() {
        return apiMessage;
    }

    int status() {
        return status;
    }
}
