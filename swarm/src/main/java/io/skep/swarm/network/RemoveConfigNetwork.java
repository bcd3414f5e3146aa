package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.HostEngines;
import java.util.Optional;

/**
 * Removes a config-only network from one host. A network that this state does not manage is left in place.
 *
 * @param host the address of the host
 * @param name the Docker name of the network
 */
public record RemoveConfigNetwork(Address address, String host, String name) implements Step {

    @Override
    public Address target() {
        return Address.parse(host);
    }

    @Override
    public String title() {
        return "Remove config network " + name + " from " + target().label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (!(context.observed(target().engine()) instanceof Observed.Present)) {
            return Entries.NONE;
        }
        EngineApi engine = HostEngines.api(context, target());
        Optional<SwarmNetwork> existing =
                SwarmNetwork.local(engine, name).filter(network -> network.isLabeledBy(context.ownership()));
        if (existing.isPresent()) {
            engine.delete(existing.get().apiPath());
        }
        return Entries.NONE;
    }
}
