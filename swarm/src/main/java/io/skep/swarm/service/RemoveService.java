package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.release.OldReleases;
import io.skep.swarm.service.release.ReleaseKeeper;
import io.skep.swarm.service.task.GracePeriods;
import java.util.List;
import java.util.Optional;

/** Removes a managed service and waits until all its tasks have stopped, so that the resources it used are released. */
public record RemoveService(Address address) implements ObjectStep, Step.Interruptible {

    @Override
    public String title() {
        return "Remove service " + dockerName();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        boolean returns = context.change(address) instanceof Change.Replace;
        return List.of(
                new Effect.StopsTasks(address, returns ? TaskStop.REPLACE : TaskStop.REMOVE),
                new Effect.RemovesObject(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        Optional<String> id = Managers.execute(context, manager -> {
            ReleaseKeeper.of(context).keepBeforeChanging(address, manager, context);
            Optional<String> removed = remove(manager, context);
            OldReleases.remove(manager, context);
            return removed;
        });
        if (id.isPresent()) {
            GracePeriods.awaitRemoval(context, dockerName(), id.get());
        }
        return Entries.NONE;
    }

    /** Removes the service and returns its ID. Returns empty if there is no such service that this state manages. */
    @RequiresEffect(Effect.StopsTasks.class)
    private Optional<String> remove(EngineApi manager, ApplyContext context)
            throws RemoteException, InterruptedException {
        Optional<String> id = SwarmService.named(manager, dockerName())
                .filter(service -> service.foreignReason(context.ownership(), context.outputs(address))
                        .isEmpty())
                .map(SwarmService::id);
        if (id.isPresent()) {
            manager.delete(ApiPath.to("/services", id.get()));
        }
        return id;
    }
}
