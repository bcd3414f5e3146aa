package io.skep.swarm.manager;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;

/**
 * Opens API clients for a host's engine. Accepts any resource address with the host's name, such as {@code host.a} or
 * {@code node.a}.
 */
public final class HostEngines {

    private HostEngines() {}

    /** Returns a read-only client for the engine. */
    public static EngineReader reader(ReadContext context, Address address)
            throws RemoteException, InterruptedException {
        return context instanceof ApplyContext
                ? new EngineReader(address.label(), context.connectReadOnly(address.host()))
                : new RefreshEngineReader(context, address);
    }

    public static String dataRoot(ReadContext context, Address address) throws RemoteException, InterruptedException {
        return reader(context, address).info().dataRoot();
    }

    /** Returns a client that can modify the engine. */
    public static EngineApi api(ApplyContext context, Address address) throws RemoteException, InterruptedException {
        return new EngineApi(address.label(), context.connect(address.host()));
    }

    /** Returns a client that can modify the engine over an existing connection. */
    public static EngineApi api(Connection connection, Address address) {
        return new EngineApi(address.label(), connection);
    }

    /** Returns a client that can modify the engine, reusing the API version that {@code reader} has negotiated. */
    static EngineApi api(ApplyContext context, Address address, EngineReader reader)
            throws RemoteException, InterruptedException {
        return new EngineApi(address.label(), context.connect(address.host()), reader);
    }
}
