package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;

/**
 * Opens API clients for a host's engine. Accepts any resource address with the host's name, such as {@code host.a} or
 * {@code node.a}.
 */
public final class HostEngines {

    private HostEngines() {}

    /** Returns a read-only client for the engine. */
    public static EngineReader look(ReadContext window, Address address) throws RemoteException, InterruptedException {
        return new EngineReader(ObjectNames.shown(address), window.look(address.as("host")));
    }

    /** Returns a client that can modify the engine. */
    public static EngineApi act(ApplyContext world, Address address) throws RemoteException, InterruptedException {
        return new EngineApi(ObjectNames.shown(address), world.connect(address.as("host")));
    }

    /** Returns a client that can modify the engine over an existing connection. */
    public static EngineApi act(Connection connection, Address address) {
        return new EngineApi(ObjectNames.shown(address), connection);
    }

    /** Returns a client that can modify an engine that was just read through {@code known}. */
    static EngineApi act(ApplyContext world, Address address, EngineReader known) throws RemoteException, InterruptedException {
        return new EngineApi(ObjectNames.shown(address), world.connect(address.as("host")), known);
    }
}
