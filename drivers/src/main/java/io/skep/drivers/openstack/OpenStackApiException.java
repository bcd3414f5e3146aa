package io.skep.drivers.openstack;

import io.skep.plans.remote.RemoteException;

/** An OpenStack service answered, and not with what it was asked for. Nothing was changed by the request. */
final class OpenStackApiException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final String kind;

    /** @param kind as Neutron names it, {@code SecurityGroupInUse}; empty where the service names none */
    OpenStackApiException(int status, String kind, String message) {
        super(message, status == 429 || status >= 500);
        this.status = status;
        this.kind = kind;
    }

    int status() {
        return status;
    }

    String kind() {
        return kind;
    }
}
