package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.rollout.ScheduledJob;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes a service back to a kept release, and waits until it has converged.
 *
 * @param keptId the ID of the {@link KeptRelease}
 * @param spec the part of the service's spec in the state that says how to wait
 * @param changesImage whether the release has another image
 * @param retained the {@link RetainedValues}, which do not go back
 */
public record RollBackService(Address address, String keptId, Entries spec, boolean changesImage, Entries retained)
        implements ObjectStep, Step.Interruptible {

    @Override
    public String title() {
        return "Roll back service " + dockerName();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.StopsTasks(address, TaskStop.RESTART));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Managers.execute(context, manager -> restore(context, manager));
        if (ServiceSpec.of(spec).schedule().isEmpty()) {
            new ConvergeService(address, spec).await(context);
        }
        return ReleaseMark.of(context.outputs(address)).withRestored(address).toOutputs();
    }

    @RequiresEffect(Effect.StopsTasks.class)
    private boolean restore(ApplyContext context, EngineApi manager) throws RemoteException, InterruptedException {
        SwarmService kept = new KeptRelease(manager.getObject(ContentKind.CONFIG.objectPath(keptId)))
                .services().stream()
                        .filter(service -> service.name().equals(dockerName()))
                        .findFirst()
                        .orElseThrow();
        if (changesImage) {
            context.recordImage(address, kept.image());
        }
        SwarmService running = SwarmService.require(manager, dockerName());
        Optional<ScheduledJob> scheduled = ScheduledJob.read(manager, running);
        return new WriterUpdate(context, manager, running)
                .send(
                        (current, _) -> {
                            ObjectNode restored = new ServiceRollback(
                                            new SwarmService(current), kept, RetainedValues.of(retained))
                                    .restoredSpec();
                            scheduled.ifPresent(job -> job.recordEnd(new SwarmService(current), restored));
                            return restored;
                        },
                        // Only another update clears the status of one that has failed.
                        current -> new SwarmService(current).hasFailedUpdate(),
                        RegistryAuth.NONE,
                        /* keepsTasks= */ false);
    }
}
