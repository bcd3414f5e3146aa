package io.skep.swarm.secret;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.LossKind;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.manager.Managers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Removes every version of a secret or config, that is, every object labeled with the resource's address. A version that a
 * {@link KeptRelease} needs stays for as long as that release is kept.
 */
public record RemoveContent(Address address) implements ObjectStep, Step.Interruptible {

    /**
     * How long to wait until the object is no longer in use. A service that was just updated to a new version may still
     * roll back to this one.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Override
    public String title() {
        return "Remove " + address.kind() + " " + dockerName();
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(
                address.is(Kinds.SECRET)
                        ? new Effect.ErasesData(address, LossKind.SECRET)
                        : new Effect.RemovesObject(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        return removeVersions(context, address, Optional.empty());
    }

    /** Removes every version of a secret or config except the one with the ID to keep. */
    static Entries removeVersions(ApplyContext context, Address address, Optional<String> keepId)
            throws RemoteException, InterruptedException {
        if (Managers.hasNoSwarm(context)) {
            return Entries.NONE;
        }
        Set<String> reported = new HashSet<>();
        try {
            return context.retry(
                    TIMEOUT,
                    "The " + address.kind() + " " + ObjectNames.dockerName(address) + " is still in use",
                    () -> Managers.executeOnce(
                            context, manager -> tryRemove(manager, context, address, keepId, reported)));
        } catch (RemoteException e) {
            if (reported.isEmpty() || !e.retryable()) {
                throw e;
            }
            // Another attempt would only wait as long again.
            throw new RemoteException(FailureMessage.of(e), /* retryable= */ false, e)
                    .advising(NextStep.manual(
                            "Take it off that service, with `docker service update --" + address.kind() + "-rm`."));
        }
    }

    /**
     * Makes one attempt to remove the versions. Throws a retryable error if a service still uses one.
     *
     * @param reported the IDs of the versions that were already reported as in use; this method adds to the set
     */
    @RequiresEffect({Effect.RemovesObject.class, Effect.ErasesData.class})
    private static Entries tryRemove(
            EngineApi manager, ApplyContext context, Address address, Optional<String> keepId, Set<String> reported)
            throws RemoteException, InterruptedException {
        ContentKind kind = ContentKind.of(address);
        Set<String> forRollbacks = KeptReleases.read(manager, context).contentIds();
        for (SwarmContent version : SwarmContent.versionsOf(manager, context, address)) {
            if (keepId.equals(Optional.of(version.id()))) {
                continue;
            }
            // Once the state has forgotten a version, only its labels let a later release remove it.
            boolean isLabeled = version.isLabeledBy(context.ownership());
            Optional<String> obstacle = isLabeled && forRollbacks.contains(version.id())
                    ? findOutsideUser(manager, context, version)
                    : delete(manager, context, kind, version);
            if (obstacle.isPresent()) {
                if (reported.add(version.id())) {
                    context.note("waiting, because " + obstacle.get());
                }
                throw new RemoteException(obstacle.get(), /* retryable= */ true);
            }
        }
        return Entries.NONE;
    }

    /** Deletes a version. If a service still uses it, returns what the swarm says. */
    @RequiresEffect({Effect.RemovesObject.class, Effect.ErasesData.class})
    private static Optional<String> delete(
            EngineApi manager, ApplyContext context, ContentKind kind, SwarmContent version)
            throws RemoteException, InterruptedException {
        try {
            manager.delete(kind.objectPath(version.id()));
            return Optional.empty();
        } catch (EngineError error) {
            if (!error.engineMessage().contains("in use")) {
                throw error;
            }
            OneOff.removeAbandoned(manager, context);
            return Optional.of(error.engineMessage().replaceFirst("^rpc error: .*desc = ", ""));
        }
    }

    /** Names a service outside the topology that still runs with a kept version, and so has missed its rotation. */
    private static Optional<String> findOutsideUser(EngineApi manager, ApplyContext context, SwarmContent version)
            throws RemoteException, InterruptedException {
        // What a killed `skep run` has left would go on running with the old content.
        OneOff.removeAbandoned(manager, context);
        return SwarmService.list(manager).stream()
                .filter(service -> service.template().contentIds().contains(version.id()))
                .filter(service -> !service.isLabeledBy(context.ownership()))
                .map(service -> version.name() + " is in use by the service " + service.name())
                .findFirst();
    }
}
