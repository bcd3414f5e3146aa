package io.skep.plans.apply;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;

/** A step failed, but changed its resource. The outputs are stored, so that what exists is not lost. */
public final class PartialResultException extends RemoteException {
    private static final long serialVersionUID = 1L;
    private final transient Entries outputs;

    public PartialResultException(String message, Entries outputs) {
        super(message, false);
        this.outputs = outputs;
    }

    public Entries outputs() {
        return outputs;
    }
}
