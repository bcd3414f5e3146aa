package io.skep.drivers;

import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/**
 * Implemented by a {@link Driver} that picks the default machine size from what its cloud sells at the moment. The plan
 * shows and stores the choice. A host that exists keeps its size.
 */
public interface DefaultSize {

    /** Returns the name of the setting. It forces replacement, has no default in the schema, and {@code find} reports it. */
    String sizeSetting();

    /** Returns the size for a new host if the cloud cannot be asked. */
    String usualSize();

    /**
     * Returns the size for a new host. If nothing suitable is on offer, returns one that {@link Driver#checkAccount}
     * refuses. Read-only.
     *
     * @param previous the size of the host's last machine, whose architecture the new one must have
     */
    String chooseSize(Site site, Optional<String> previous) throws RemoteException, InterruptedException;
}
