package io.skep.swarm.service;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.spec.ForcedUpdates;
import io.skep.swarm.service.supply.ImageCheck;
import io.skep.swarm.service.supply.ImageDelivery;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.service.task.ServiceLookup;
import io.skep.swarm.service.writer.StoppedSpec;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.List;
import java.util.Optional;

/**
 * Replaces a service's tasks by its own update settings, and waits for it to converge. No later plan sees a difference.
 *
 * @param spec the service's spec in the state
 */
public record RestartService(Address address, Entries spec) implements ObjectStep {

    /** Returns the step for the service that an argument names, or empty if it is scaled to zero. Refuses what a restart would harm. */
    public static Optional<RestartService> of(AppliedCluster cluster, String argument)
            throws RemoteException, InterruptedException {
        EngineReader manager = Managers.require(cluster.view())
                .orElseThrow(() -> new UserError("There is nothing to restart because the swarm does not exist."))
                .engine();
        SwarmService service = ServiceLookup.read(manager).require(argument);
        String refusal = "Cannot restart service " + service.name() + " because ";
        ResourceState stored = cluster.state().resources().values().stream()
                .filter(resource -> resource.address().is(Kinds.SERVICE))
                .filter(resource -> ObjectNames.dockerName(resource.address()).equals(service.name()))
                .filter(_ -> ServiceType.isManaged(cluster.view(), service))
                .findFirst()
                .orElseThrow(() -> new UserError(refusal + "skep does not manage it."));
        if (service.mode().isJob()) {
            throw new UserError(refusal + "it is a job. To run its command once more, run `skep run -service="
                    + service.name() + "`.");
        } else if (service.isUpdatePaused()) {
            throw new UserError(
                    refusal + "its last update failed, and a restart would give that update to the remaining tasks.",
                    NextStep.manual("Fix the cause of the failed update."),
                    NextStep.skep("apply"));
        }
        Optional<String> obstacle = service.replicas().equals(Optional.of(0L))
                ? Optional.empty()
                : new ImageCheck(cluster.view(), manager).obstacle(ImageNeed.of(service, stored.spec()));
        if (obstacle.isPresent()) {
            throw new PreflightFailure(
                    refusal + obstacle.get() + ". Nothing was changed.",
                    NextStep.skep("restart", "-service=" + service.name()));
        }
        // The swarm's own count is the one to wait for. An autoscaler may have set it.
        return Optional.of(new RestartService(
                        stored.address(),
                        OpaqueValues.withoutMasked(stored.spec()).with("replicas", Value.NOTHING)))
                .filter(_ -> !service.replicas().equals(Optional.of(0L)));
    }

    @Override
    public String title() {
        return "Restart the tasks of service " + dockerName();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.StopsTasks(address, TaskStop.RESTART));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        SwarmService service = Managers.execute(context, manager -> SwarmService.require(manager, dockerName()));
        ConvergeService converge = new ConvergeService(address, spec);
        if (service.isUpdateInProgress() && !StoppedSpec.isStopped(service)) {
            // Another update would replace the spec that this one rolls back to if it fails.
            converge.await(context);
        }
        Managers.execute(context, manager -> replaceTasks(context, manager, dockerName(), spec));
        converge.await(context);
        return Entries.NONE;
    }

    /** Forces an update once every node that Swarm may pick has the image, and gives the swarm the present credentials. */
    @RequiresEffect(Effect.StopsTasks.class)
    static boolean replaceTasks(ApplyContext context, EngineApi manager, String name, Entries storedSpec)
            throws RemoteException, InterruptedException {
        SwarmService service = SwarmService.require(manager, name);
        ImageNeed need = ImageNeed.of(StoppedSpec.asStarted(service), storedSpec);
        ImageDelivery.toEligibleNodes(context, manager, need);
        return new WriterUpdate(context, manager, service)
                .send((_, spec) -> ForcedUpdates.force(spec), _ -> false, need.auth(context), /* keepsTasks= */ false);
    }
}
