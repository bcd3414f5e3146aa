package io.skep.plans.core.model;

import io.skep.plans.remote.RemoteException;
import java.util.List;

/**
 * Thrown by {@link Capabilities.Listing#listOwned} when some locations, such as cloud regions, could not be queried. Carries
 * the resources that were found in the other locations.
 */
public final class PartialListException extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final transient List<OwnedResource> found;

    /**
     * Creates the exception.
     *
     * @param reason which locations failed, and why
     */
    public PartialListException(List<OwnedResource> found, String reason) {
        super(reason, true);
        this.found = List.copyOf(found);
    }

    /** Returns the resources found in the locations that responded. */
    public List<OwnedResource> found() {
        return found;
    }
}
