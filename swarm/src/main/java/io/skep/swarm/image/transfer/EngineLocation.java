package io.skep.swarm.image.transfer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import java.util.Optional;

/**
 * Where an engine that builds or holds an image runs.
 *
 * @param id {@code local}, {@code simulated} or the address of a host; the state stores it
 */
public record EngineLocation(String id) {
    /** The engine that the {@code docker} command of this machine uses. */
    public static final EngineLocation LOCAL = new EngineLocation("local");

    /** Stands in for the builder of a simulated fleet. It runs nothing, and has a placeholder for every image. */
    public static final EngineLocation SIMULATED = new EngineLocation("simulated");

    /** Returns the location of a host's engine, given any resource of that host. */
    public static EngineLocation of(Address resource) {
        return new EngineLocation(resource.host().toString());
    }

    /** Returns the host, or empty for the local and the simulated engine. */
    public Optional<Address> host() {
        return equals(LOCAL) || equals(SIMULATED) ? Optional.empty() : Optional.of(Address.parse(id));
    }

    /** Returns the name for messages. */
    public String label() {
        return host().map(Address::label).orElse("the " + id + " engine");
    }

    /** Returns a read-only client. The simulated engine has none. */
    public EngineReader reader(ReadContext context) throws RemoteException, InterruptedException {
        return new EngineReader(
                label(), equals(LOCAL) ? new LocalDocker() : context.connectReadOnly(Address.parse(id)));
    }

    /** Returns a client that can modify the engine. The simulated engine has none. */
    public EngineApi api(ApplyContext context) throws RemoteException, InterruptedException {
        return new EngineApi(label(), connect(context));
    }

    Connection connect(ApplyContext context) throws RemoteException, InterruptedException {
        return equals(LOCAL) ? new LocalDocker() : context.connect(Address.parse(id));
    }
}
