package io.skep.swarm.service.release;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.release.ReleaseJournal;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.rollout.ConvergeService;
import io.skep.swarm.service.rollout.ScheduledJob;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes a service back to a kept release, and waits until it has converged.
 *
 * @param release the number of the subject's {@link KeptRelease}
 * @param spec the part of the service's spec in the state that says how to wait
 * @param changesImage whether the release has another image
 * @param departures the {@link Departures} from the kept spec
 */
public record RollBackService(
        Address address, String subject, long release, Entries spec, boolean changesImage, Entries departures)
        implements ObjectStep, Step.Interruptible {

    /** The services of the release that a run restores, which its first step reads for all. */
    private record Kept(ReentrantLock lock, Map<String, Map<String, SwarmService>> bySubject) {}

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
        ReleaseJournal.of(context).restored(address);
        return Entries.NONE;
    }

    @RequiresEffect(Effect.StopsTasks.class)
    private boolean restore(ApplyContext context, EngineApi manager) throws RemoteException, InterruptedException {
        Optional<SwarmService> kept =
                Optional.ofNullable(keptServices(context, manager).get(dockerName()));
        if (changesImage) {
            context.recordImage(address, kept.orElseThrow().image());
        }
        SwarmService running = SwarmService.require(manager, dockerName());
        Optional<ScheduledJob> scheduled = ScheduledJob.read(manager, running);
        return new WriterUpdate(context, manager, running)
                .send(
                        (current, _) -> {
                            ObjectNode restored = Departures.of(departures)
                                    .applyTo(new SwarmService(current), kept)
                                    .restoredSpec();
                            scheduled.ifPresent(job -> job.recordEnd(new SwarmService(current), restored));
                            return restored;
                        },
                        // Only another update clears the status of one that has failed.
                        current -> new SwarmService(current).hasFailedUpdate(),
                        ImageNeed.of(kept.orElse(running), spec).auth(context),
                        /* keepsTasks= */ false);
    }

    private Map<String, SwarmService> keptServices(ApplyContext context, EngineApi manager)
            throws RemoteException, InterruptedException {
        Kept kept = ReleaseJournal.of(context)
                .shared()
                .computeIfAbsent(Kept.class, () -> new Kept(new ReentrantLock(), new HashMap<>()));
        kept.lock().lockInterruptibly();
        try {
            Map<String, SwarmService> services = kept.bySubject().get(subject);
            if (services == null) {
                services = RestoredSpecs.toRestore(
                        context, KeptRelease.find(KeptRelease.list(manager, context.ownership()), subject, release));
                kept.bySubject().put(subject, services);
            }
            return services;
        } finally {
            kept.lock().unlock();
        }
    }
}
