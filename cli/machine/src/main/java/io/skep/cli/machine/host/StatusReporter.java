package io.skep.cli.machine.host;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.plans.remote.RemoteException;

/**
 * An optional capability of a {@link io.skep.drivers.Driver}: reporting details that {@link io.skep.drivers.Found} does
 * not hold, such as a paused state or the engine's URL. For drivers without this capability, the details are derived
 * from {@link io.skep.drivers.Driver#find} and {@code config.json}.
 */
interface StatusReporter {
    MachineState state(Site site, HostTag tag) throws RemoteException, InterruptedException;

    String address(Site site, HostTag tag) throws RemoteException, InterruptedException;

    /** Returns the URL that the host's engine listens on. Fails if the host is not running. */
    String engineUrl(Site site, HostTag tag) throws RemoteException, InterruptedException;

    /** Returns the host's connection details. Fails if the host has no SSH access. */
    MachineAccess access(Site site, HostTag tag) throws RemoteException, InterruptedException;
}
