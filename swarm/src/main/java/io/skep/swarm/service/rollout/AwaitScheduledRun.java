package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.spec.ServiceSpec;
import java.time.Duration;
import java.util.Optional;

/**
 * Waits for the current run of a scheduled job to end before the job is updated, because an update stops the job's
 * tasks. If the run outlasts the service's {@code wait}, the step only warns. A run that hangs must not block the
 * update that fixes it.
 *
 * @param spec holds only the service's {@code wait}
 */
public record AwaitScheduledRun(Address address, Entries spec)
        implements ObjectStep, Step.Harmless, Step.Interruptible {

    @Override
    public String title() {
        return "Wait until job " + dockerName() + " is idle";
    }

    @Override
    public boolean isPassive() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        Backoff backoff = context.backoff(
                ServiceSpec.of(context.resolve(spec)).progressTimeout().get(), Duration.ofSeconds(1));
        while (Managers.execute(context, this::isRunning)) {
            if (!backoff.awaitNext()) {
                context.warnNow(
                        WORKLOAD_DISRUPTED,
                        "the update stops the run of " + dockerName() + ", which has outlasted the service's wait");
                break;
            }
        }
        return Entries.NONE;
    }

    private boolean isRunning(EngineApi manager) throws RemoteException, InterruptedException {
        Optional<SwarmService> service = SwarmService.named(manager, dockerName());
        return service.isPresent()
                && ScheduledJob.read(manager, service.get())
                        .flatMap(ScheduledJob::running)
                        .isPresent();
    }
}
