package io.skep.cli.machine.host;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.remote.RemoteException;

/**
 * An optional capability of a {@link io.skep.drivers.Driver}: it reports what {@link io.skep.drivers.Found} cannot express, such as a paused host or the engine's URL.
 * For other drivers these values come from {@link io.skep.drivers.Driver#find} and {@code config.json}.
 */
interface StatusReporter {
    MachineState state(Site site, HostTag tag) throws RemoteException, InterruptedException;

    String address(Site site, HostTag tag) throws RemoteException, InterruptedException;

    /** Fails if the host is not running. */
    String engineUrl(Site site, HostTag tag) throws RemoteException, InterruptedException;

    /** Fails if the host has no SSH access. */
    MachineAccess access(Site site, HostTag tag) throws RemoteException, InterruptedException;
}
