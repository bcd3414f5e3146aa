package io.skep.drivers.support;

import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;

/** Signals that a quota is exhausted or that a cloud has no capacity, where the size and the place are not at hand. */
public final class ShortageException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final String apiMessage;

    /** Creates the exception. The code is the cloud's term for the cause, such as {@code QUOTA_EXCEEDED}. */
    public ShortageException(String code, String apiMessage, String message) {
        super(message, false);
        this.code = code;
        this.apiMessage = apiMessage;
    }

    public String code() {
        return code;
    }

    /** Returns the error for a size that a zone or region could not supply. */
    public CapacityException of(String size, String location, String advice) {
        return new CapacityException(new CapacityShortage(size, location, code, apiMessage, advice));
    }
}
