package io.skep.drivers.host;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;

/** Recognizes the machine of a host at any address. Another module knows what identifies it. */
@FunctionalInterface
public interface MachineIdentity {

    /** Returns whether the connection leads to the machine that the state has for this host. Changes nothing. */
    boolean matches(ReadContext context, Address host, ReadOnlyConnection machine)
            throws RemoteException, InterruptedException;
}
