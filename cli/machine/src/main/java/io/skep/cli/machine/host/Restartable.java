package io.skep.cli.machine.host;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.RemoteException;

/**
 * An optional capability of a {@link io.skep.drivers.Driver}: restarting a host without powering it off. This is
 * preferred because powering a host off can change its address.
 */
interface Restartable {
    /** Restarts the host, or starts it if it is stopped, and returns once it is running. */
    void restart(Site site, HostTag tag) throws RemoteException, InterruptedException;
}
