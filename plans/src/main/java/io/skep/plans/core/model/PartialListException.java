package io.skep.plans.core.model;

import io.skep.plans.remote.RemoteException;
import java.util.List;

/** Some places could not be asked what of ours is there; what the others told is known all the same. */
public final class PartialListException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final transient List<OwnedResource> found;

    /** @param why which places did not tell, and why */
    public PartialListException(List<OwnedResource> found, String why) {
        super(why, true);
        this.found = List.copyOf(found);
    }

    /** What was found in the others. */
    public List<OwnedResource> found() {
        return found;
    }
}
