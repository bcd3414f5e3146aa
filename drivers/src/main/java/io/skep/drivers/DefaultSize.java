package io.skep.drivers;

import io.skep.plans.remote.RemoteException;
import java.util.Optional;

/**
 * A {@link Driver} whose default size follows what its cloud has on offer. The plan shows and stores the choice, and a
 * host that exists keeps the size that it has.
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
