package io.skep.swarm.volume;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.LossKind;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmVolume;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Drains a cluster volume and removes it once it is no longer published on any node. The volume's data is deleted with
 * it.
 */
public record RemoveVolume(Address address) implements ObjectStep {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Override
    public String title() {
        return "Remove volume " + dockerName();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.InterruptsUsers(address), new Effect.ErasesData(address, LossKind.VOLUME));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        String name = dockerName();
        return context.retry(
                TIMEOUT,
                "Volume " + name + " could not be removed",
                () -> Managers.executeOnce(context, manager -> tryRemove(manager, context, name)));
    }

    @RequiresEffect(Effect.ErasesData.class)
    private static Entries tryRemove(EngineApi manager, ApplyContext context, String name)
            throws RemoteException, InterruptedException {
        Optional<SwarmVolume> existing =
                SwarmVolume.named(manager, name).filter(volume -> volume.isLabeledBy(context.ownership()));
        if (existing.isEmpty()) {
            return Entries.NONE;
        }
        SwarmVolume.setAvailability(manager, name, "drain");
        SwarmVolume drained = SwarmVolume.named(manager, name).orElse(existing.get());
        int nodes = drained.publishedCount();
        if (nodes > 0) {
            throw new RemoteException(
                    "it is still published on " + (nodes == 1 ? "1 node" : nodes + " nodes"), /* retryable= */ true);
        }
        try {
            manager.delete(drained.apiPath());
        } catch (EngineError error) {
            throw error.engineMessage().contains("in use")
                    ? new RemoteException(FailureMessage.of(error), /* retryable= */ true, error)
                    : error;
        }
        // The storage plugin removes the volume asynchronously, so poll again.
        throw new RemoteException("its storage plugin has not removed it yet", /* retryable= */ true);
    }
}
