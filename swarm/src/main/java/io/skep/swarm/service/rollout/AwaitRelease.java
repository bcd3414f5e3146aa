package io.skep.swarm.service.rollout;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.image.build.FirstImage;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.service.database.DatabaseRollback;
import io.skep.swarm.service.spec.FailureAction;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.writer.PreviousSpec;
import io.skep.swarm.service.writer.WriterUpdate;
import java.util.Optional;
import java.util.Set;

/**
 * Waits for an update that replaces a service's tasks, and takes the service back if it fails. Swarm does that only for a task
 * that ends, and is not left to do it for a service with data.
 */
public record AwaitRelease(Address address, Entries spec) implements ObjectStep, Step.Harmless, Step.Interruptible {

    @Override
    public String title() {
        return converge().title();
    }

    @Override
    public boolean isPassive() {
        return true;
    }

    private ConvergeService converge() {
        return new ConvergeService(address, spec);
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        try {
            converge().awaitWatchingFirstRun(context);
            return Entries.NONE;
        } catch (ConvergenceException failure) {
            throw converge().withAdvice(context, goBack(context, failure));
        }
    }

    /** Returns the failure with the outcome that it has after the service has gone back, or could not. */
    private ConvergenceException goBack(ApplyContext context, ConvergenceException failure)
            throws InterruptedException {
        if (!FailureAction.goesBack(context.resolve(spec))) {
            return failure;
        }
        try {
            if (!Managers.execute(context, manager -> startRollback(context, manager))) {
                return failure;
            }
            if (!converge().awaitRollback(context)) {
                return withOutcome(failure, "not-converged");
            }
            if (!failure.outcome().equals("no-node")) {
                return withOutcome(failure, "rolled-back");
            }
            // A missing node tells a script more than the rollback does. No task waits any more, so only the advice
            // about the update order still holds.
            return ServiceSpec.of(spec).update().startsFirst() ? failure : withOutcome(failure, failure.outcome());
        } catch (RemoteException e) {
            return new ConvergenceException(
                    FailureMessage.of(failure) + ". It was not rolled back: " + FailureMessage.of(e),
                    failure.outcome(),
                    failure.output());
        }
    }

    private static ConvergenceException withOutcome(ConvergenceException failure, String outcome) {
        return new ConvergenceException(FailureMessage.of(failure), outcome, failure.output());
    }

    /** Returns whether a rollback is under way or has completed. */
    private boolean startRollback(ApplyContext context, EngineApi manager)
            throws RemoteException, InterruptedException {
        SwarmService service = SwarmService.require(manager, dockerName());
        if (service.isRolledBack()) {
            return !service.isUpdatePaused();
        }
        Optional<SwarmService> previous = PreviousSpec.of(manager, service);
        if (previous.isEmpty()) {
            return false;
        }
        Optional<DatabaseRollback> database =
                DatabaseRollback.find(context, manager, service, previous.get(), /* changedVariables= */ Set.of());
        if (database.isPresent()) {
            throw new RemoteException(database.get().reason(), /* retryable= */ false);
        }
        context.note("the release of " + dockerName() + " has failed, so it is rolled back");
        SwarmService restored = FirstImage.keptFor(context, previous.get())
                .map(first -> first.restoreIn(previous.get()))
                .orElse(previous.get());
        new WriterUpdate(context, manager, service).rollBack(restored);
        return true;
    }
}
