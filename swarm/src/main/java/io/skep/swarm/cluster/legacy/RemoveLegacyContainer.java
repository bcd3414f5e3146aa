package io.skep.swarm.cluster.legacy;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.HostEngines;
import java.util.Locale;
import java.util.Optional;

/**
 * Removes a legacy Swarm container from a host if this topology owns it. Containers that the legacy swarm scheduled on
 * the host keep running.
 *
 * @param roleName {@code manager} or {@code agent}
 */
public record RemoveLegacyContainer(
        Address address, @JsonProperty("part") String roleName) implements ClusterStep.OnHost, Step.Removal {

    @Override
    public String title() {
        return "Remove " + role().containerName() + " from " + address.label();
    }

    /** Returns the role of the container. */
    public LegacyRole role() {
        return LegacyRole.valueOf(roleName.toUpperCase(Locale.ROOT));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        EngineApi engine = HostEngines.api(context, address);
        Optional<LegacyContainer> existing = LegacyContainer.find(engine, role(), context.outputs(address));
        if (existing.isEmpty()) {
            return Entries.NONE;
        }
        Optional<String> foreignReason =
                existing.get().foreignReason(role(), context.ownership(), context.outputs(address));
        if (foreignReason.isPresent()) {
            context.progress("Keeping " + existing.get().name() + " on " + engine.host() + ": " + foreignReason.get());
        } else {
            remove(engine, existing.get());
        }
        return Entries.NONE;
    }

    /** Removes the container together with the anonymous volume that its image declares. */
    @RequiresEffect(Effect.RemovesObject.class)
    static void remove(EngineApi engine, LegacyContainer container) throws RemoteException, InterruptedException {
        engine.delete(
                ApiPath.to("/containers", container.id()).with("force", "true").with("v", "true"));
    }
}
