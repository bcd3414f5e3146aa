package io.skep.swarm.node.membership;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;

/** Rotates both join tokens after the last node of a plan has joined, which invalidates the tokens that were used. */
public record RotateJoinTokens(Address address) implements ClusterStep, Step.Harmless {

    @Override
    public String title() {
        return "Rotate the join tokens";
    }

    @Override
    @WithoutEffect("members do not need the tokens")
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        ApiPath update =
                ApiPath.to("/swarm/update").with("rotateWorkerToken", "true").with("rotateManagerToken", "true");
        Managers.execute(
                context,
                manager -> manager.updateSpec(
                        ApiPath.to("/swarm"), update, (_, spec) -> spec, _ -> true, RegistryAuth.NONE));
        return Entries.NONE;
    }
}
