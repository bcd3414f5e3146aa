package io.skep.swarm.volume;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObjectNames;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Drains a cluster volume and removes it once it is no longer published on any node. The volume's data is deleted with
 * it.
 */
public record RemoveVolume(Address address) implements Step {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove volume " + ObjectNames.docker(address);
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        if (Managers.find(world) instanceof Managers.Found.Gone) {
            return Entries.NONE;
        }
        String name = ObjectNames.docker(address);
        return world.poll(
                LIMIT,
                "Volume " + name + " could not be removed",
                () -> Managers.once(world, manager -> remove(manager, world, name)));
    }

    private static Optional<Entries> remove(EngineApi manager, ApplyContext world, String name)
            throws RemoteException, InterruptedException {
        Optional<ObjectNode> there = Volumes.named(manager, name)
                .filter(volume -> OwnerLabels.foreign(volume.path("Labels"), world.ownership())
                        .isEmpty());
        if (there.isEmpty()) {
            return Optional.of(Entries.NONE);
        }
        Availability.set(manager, name, "drain");
        ObjectNode drained = Volumes.named(manager, name).orElse(there.get());
        if (!drained.path("ClusterVolume").path("PublishStatus").isEmpty()) {
            throw new RemoteException("it is still published on " + nodes(drained), true);
        }
        try {
            manager.delete(Volumes.one(drained));
        } catch (EngineError error) {
            throw error.words().contains("in use") ? new RemoteException(ErrorText.of(error), true, error) : error;
        }
        // The storage plugin removes the volume asynchronously, so poll again.
        return Optional.empty();
    }

    private static String nodes(ObjectNode volume) {
        int count = volume.path("ClusterVolume").path("PublishStatus").size();
        return count == 1 ? "1 node" : count + " nodes";
    }
}
