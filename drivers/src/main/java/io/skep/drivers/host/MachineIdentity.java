package io.skep.drivers.host;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;

/**
 * Recognizes the machine of a host at any address. A machine is identified by its swarm node, which this module cannot
 * read, so the {@code cli} module supplies the implementation.
 */
@FunctionalInterface
public interface MachineIdentity {

    /** Returns whether the connection leads to the machine that the state has for this host. Changes nothing. */
    boolean matches(ReadContext context, Address host, ReadOnlyConnection machine)
            throws RemoteException, InterruptedException;
}
