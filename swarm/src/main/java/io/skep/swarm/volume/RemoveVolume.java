package io.skep.swarm.volume;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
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

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Override
    public Address target() {
        return address;
    }

    @Override
    public String title() {
        return "Remove volume " + ObjectNames.dockerName(address);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.find(context) instanceof Managers.SearchResult.NoSwarm) {
            return Entries.NONE;
        }
        String name = ObjectNames.dockerName(address);
        return context.poll(
                TIMEOUT,
                "Volume " + name + " could not be removed",
                () -> Managers.executeOnce(context, manager -> tryRemove(manager, context, name)));
    }

    private static Optional<Entries> tryRemove(EngineApi manager, ApplyContext context, String name)
            throws RemoteException, InterruptedException {
        Optional<ObjectNode> existing = Volumes.findByName(manager, name)
                .filter(volume -> OwnerLabels.unmanagedReason(volume.path("Labels"), context.ownership())
                        .isEmpty());
        if (existing.isEmpty()) {
            return Optional.of(Entries.NONE);
        }
        Availability.set(manager, name, "drain");
        ObjectNode drained = Volumes.findByName(manager, name).orElse(existing.get());
        if (!drained.path("ClusterVolume").path("PublishStatus").isEmpty()) {
            throw new RemoteException("it is still published on " + formatNodeCount(drained), true);
        }
        try {
            manager.delete(Volumes.apiPath(drained));
        } catch (EngineError error) {
            throw error.engineMessage().contains("in use")
                    ? new RemoteException(ErrorText.of(error), true, error)
                    : error;
        }
        // The storage plugin removes the volume asynchronously, so poll again.
        return Optional.empty();
    }

    private static String formatNodeCount(ObjectNode volume) {
        int count = volume.path("ClusterVolume").path("PublishStatus").size();
        return Wording.count(count, "node");
    }
}
