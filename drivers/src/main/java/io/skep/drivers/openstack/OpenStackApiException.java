package io.skep.drivers.openstack;

import io.skep.plans.http.HttpTransport;
import io.skep.plans.remote.RemoteException;

/** Signals an error response or an unreadable response from an OpenStack service. The request changed nothing. */
final class OpenStackApiException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String errorType;

    /**
     * Creates the exception.
     *
     * @param errorType Neutron's error type, such as {@code SecurityGroupInUse}, or an empty string if the service gave none
     */
    OpenStackApiException(int status, String errorType, String message) {
        super(message, HttpTransport.isTransient(status));
        this.status = status;
        this.errorType = errorType;
    }

    int status() {
        return status;
    }

    String errorType() {
        return errorType;
    }
}
