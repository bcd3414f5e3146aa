package io.skep.swarm.volume;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.Managers;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Creates a cluster volume, unless this topology already owns it. The CSI plugin then provisions the storage. */
public record CreateVolume(Address address, Entries spec) implements Step {

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Create volume " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        return Managers.execute(context, manager -> create(manager, context, desired));
    }

    private Entries create(EngineApi manager, ApplyContext context, Entries desired)
            throws RemoteException, InterruptedException {
        Volumes.checkApiVersion(manager, address, desired);
        String name = ObjectNames.dockerName(address);
        Optional<ObjectNode> existing = Volumes.findByName(manager, name);
        if (existing.isEmpty()) {
            manager.post(
                    ApiPath.to("/volumes/create"), VolumeDocument.createRequest(address, desired, context.ownership()));
            existing = Volumes.findByName(manager, name);
        }
        ObjectNode volume = existing.orElseThrow(() ->
                new RemoteException(manager.host() + ": volume " + name + " was not found after it was created", true));
        Optional<String> foreignReason = OwnerLabels.unmanagedReason(volume.path("Labels"), context.ownership());
        if (foreignReason.isPresent()) {
            throw new RemoteException(
                    "A volume named " + name + " already exists in the swarm: " + foreignReason.get()
                            + ". Choose another name, or run `docker volume rm " + name + "` to remove it",
                    false);
        }
        return VolumeDocument.outputs(volume);
    }
}
