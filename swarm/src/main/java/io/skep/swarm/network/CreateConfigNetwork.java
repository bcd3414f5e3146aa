package io.skep.swarm.network;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ObjectNames;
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
        return "Create config network " + ConfigNetworks.name(address, spec) + " on " + ObjectNames.shown(target());
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Entries wanted = world.resolve(spec);
        String name = ConfigNetworks.name(address, wanted);
        EngineApi engine = HostEngines.act(world, target());
        ObjectNode document = ConfigNetworks.create(address, wanted, world.ownership());
        Optional<ObjectNode> there = ConfigNetworks.find(engine, name);
        Optional<String> foreign =
                there.flatMap(network -> OwnerLabels.foreign(network.path("Labels"), world.ownership()));
        if (foreign.isPresent()) {
            throw new RemoteException(
                    ObjectNames.shown(target()) + ": network " + name + " already exists, but " + foreign.get() + ". Choose a different name, or remove it with `docker network rm " + name + "`",
                    false);
        }
        boolean asAsked = there.filter(network -> ConfigNetworks.seen(network).equals(ConfigNetworks.seen(document)))
                .isPresent();
        if (!asAsked) {
            if (there.isPresent()) {
                engine.delete(ApiPath.to("/networks", Networks.id(there.get())));
            }
            engine.post(ApiPath.to("/networks/create"), document);
        }
        return Entries.NONE.with("name", Values.text(name));
    }
}
