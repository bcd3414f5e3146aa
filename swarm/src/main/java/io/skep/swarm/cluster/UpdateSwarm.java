package io.skep.swarm.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.settings.Rotation;
import io.skep.swarm.manager.settings.SwarmSpec;
import tools.jackson.databind.JsonNode;

/**
 * Updates the swarm's settings and leaves those that skep does not manage unchanged. Performs any rotations that are
 * due, and waits until every node has the new root certificate.
 *
 * @param removals the labels and blocks to remove, and the settings to reset to the engine's defaults
 */
public record UpdateSwarm(
        Address address,
        Entries spec,
        @JsonProperty("dropped") Entries removals) implements ClusterStep, Step.Harmless {

    private static final ApiPath SWARM = ApiPath.to("/swarm");

    @Override
    public String title() {
        return "Update the swarm's settings";
    }

    @Override
    @WithoutEffect("the swarm's settings change while its tasks run")
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Entries desired = context.resolve(spec);
        Managers.execute(context, manager -> {
            JsonNode labels = manager.swarm().labels();
            return manager.updateSpec(
                    SWARM,
                    Rotation.due(SwarmSpec.of(desired), labels).updatePath(),
                    current -> SwarmDocument.patch(current, desired, removals, context.ownership()));
        });
        StoredUnlockKey.update(context, SwarmSpec.of(desired), () -> Autolock.fetchKey(context));
        return SwarmCa.awaitRotation(context);
    }
}
