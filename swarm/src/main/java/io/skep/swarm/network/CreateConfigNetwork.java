package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.HostEngines;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates a config-only network on one host. Does nothing if a managed network with the desired settings already
 * exists, and recreates it if its settings differ.
 *
 * @param host the address of the host
 */
public record CreateConfigNetwork(Address address, String host, Entries spec) implements Step {

    @Override
    public Address target() {
        return Address.parse(host);
    }

    @Override
    public String title() {
        return "Create config network " + ConfigNetworkSpec.of(spec).dockerName(address) + " on " + target().label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        String name = ConfigNetworkSpec.of(desired).dockerName(address);
        EngineApi engine = HostEngines.api(context, target());
        ObjectNode request = ConfigNetworks.createRequest(address, desired, context.ownership());
        Optional<SwarmNetwork> existing = SwarmNetwork.local(engine, name);
        Optional<String> foreignReason =
                existing.flatMap(network -> OwnerLabels.unmanagedReason(network.labels(), context.ownership()));
        if (foreignReason.isPresent()) {
            throw new RemoteException(
                    target().label() + ": network " + name + " already exists, but "
                            + foreignReason.get() + ". Choose a different name, or remove it with `docker network rm "
                            + name + "`",
                    false);
        }
        boolean upToDate = existing.filter(network ->
                        ConfigNetworks.observedValues(network.json()).equals(ConfigNetworks.observedValues(request)))
                .isPresent();
        if (!upToDate) {
            if (existing.isPresent()) {
                engine.delete(existing.get().apiPath());
            }
            engine.post(ApiPath.to("/networks/create"), request);
        }
        return Entries.NONE.with("name", Values.text(name));
    }
}
