package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;

/** The engine of a host, by any address that shares its name: {@code host.a}, {@code node.a}. */
public final class HostEngines {

    private HostEngines() {}

    /** The engine, read-only. */
    public static EngineReader look(ReadContext window, Address address) throws RemoteException, InterruptedException {
        return new EngineReader(ObjectNames.shown(address), window.look(address.as("host")));
    }

    /** The engine, to change it. */
    public static EngineApi act(ApplyContext world, Address address) throws RemoteException, InterruptedException {
        return new EngineApi(ObjectNames.shown(address), world.connect(address.as("host")));
    }

    /** The engine of a host on a connection that somebody has, to change it. */
    public static EngineApi act(Connection connection, Address address) {
        return new EngineApi(ObjectNames.shown(address), connection);
    }

    /** An engine that was looked at a moment ago, to change it. */
    static EngineApi act(ApplyContext world, Address address, EngineReader known) throws RemoteException, InterruptedException {
        return new EngineApi(ObjectNames.shown(address), world.connect(address.as("host")), known);
    }
}
