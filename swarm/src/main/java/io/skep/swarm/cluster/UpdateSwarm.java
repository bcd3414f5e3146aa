package io.skep.swarm.cluster;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Managers;
import tools.jackson.databind.JsonNode;

/**
 * Updates the swarm's settings and leaves those that skep does not manage unchanged. Performs any rotations that are
 * due, and waits until every node has the new root certificate.
 *
 * @param dropped the labels and blocks to remove, and the settings to reset to the engine's defaults
 */
public record UpdateSwarm(Address address, Entries spec, Entries dropped) implements Step {

    private static final ApiPath SWARM = ApiPath.to("/swarm");

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Update the swarm's settings";
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        Entries wanted = world.resolve(spec);
        Managers.act(world, manager -> {
            JsonNode labels = manager.object(SWARM).path("Spec").path("Labels");
            return manager.revise(
                    SWARM,
                    Rotation.due(wanted, labels).route(),
                    current -> SwarmDocument.patch(current, wanted, dropped, world.ownership()));
        });
        return SwarmCa.settled(world);
    }
}
