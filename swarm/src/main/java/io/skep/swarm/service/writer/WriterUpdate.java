package io.skep.swarm.service.writer;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineError;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.FailureAction;
import io.skep.swarm.service.task.DefaultStopTimeout;
import io.skep.swarm.service.task.GracePeriods;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends a service's new spec in such a way that no new task starts beside an old {@link SoleWriter}. Mostly Swarm's own update sees
 * to that. If an old task may outlast Swarm's wait, the service gets a {@link StoppedSpec} first, and the new spec once its tasks have
 * ended. The stop is recorded in the service itself, so the next update goes on from wherever this one was interrupted.
 *
 * @param isFromSnapshot whether the service comes from the run's snapshot. Only a single update is sent on that basis, and
 *     only if the service is still at that version. Otherwise {@link #send} fails with a retryable error.
 */
public record WriterUpdate(ApplyContext context, EngineApi manager, SwarmService service, boolean isFromSnapshot) {

    private static final Duration ORCHESTRATOR_TIMEOUT = Duration.ofSeconds(30);

    /** @param service the service as it was just read */
    public WriterUpdate(ApplyContext context, EngineApi manager, SwarmService service) {
        this(context, manager, service, /* isFromSnapshot= */ false);
    }

    /** Sends a spec that replaces the tasks, with the registry credentials that the service has. */
    @RequiresEffect(Effect.StopsTasks.class)
    public boolean send(UnaryOperator<ObjectNode> patch) throws RemoteException, InterruptedException {
        return send((_, spec) -> patch.apply(spec), _ -> false, RegistryAuth.NONE, /* keepsTasks= */ false);
    }

    /**
     * Patches the spec as {@link EngineApi#updateSpec} does. The patch never sees that the service is stopped.
     *
     * @param keepsTasks whether the change is known to replace no task. The documents cannot tell, because the engine leaves out
     *     defaults that a patch writes.
     */
    @RequiresEffect(Effect.StopsTasks.class)
    public boolean send(
            BinaryOperator<ObjectNode> patch, Predicate<ObjectNode> forceSend, RegistryAuth auth, boolean keepsTasks)
            throws RemoteException, InterruptedException {
        BinaryOperator<ObjectNode> starting = (current, spec) -> guardData(patch.apply(
                (ObjectNode) StoppedSpec.asStarted(new SwarmService(current)).json(), StoppedSpec.start(spec)));
        SwarmService after = withSpec(starting.apply(
                (ObjectNode) service.json(), (ObjectNode) service.spec().deepCopy()));
        boolean stops = !StoppedSpec.isStopped(service) && needsStop(after, keepsTasks);
        if (isFromSnapshot && (stops || StoppedSpec.isStopped(service))) {
            throw needsFreshReading();
        }
        awaitOtherWriters(context, after, SoleWriter.written(service.template()));
        if (stops) {
            context.note("stopping service " + service.name() + " first, so that its data never has two writers");
            manager.updateService(service.id(), StoppedSpec::stop);
        }
        if (stops || StoppedSpec.isStopped(service)) {
            awaitTasks(_ -> true);
        } else if (!SoleWriter.exclusive(after).isEmpty()) {
            // Swarm does not wait for a task that an earlier update or a scaling has told to stop.
            awaitTasks(SwarmTask::isUnwanted);
        }
        if (isFromSnapshot) {
            if (!manager.updateIfUnchanged(
                    (ObjectNode) service.json(), path(), updatePath(), starting, forceSend, auth)) {
                throw needsFreshReading();
            }
            return true;
        }
        try {
            return manager.updateSpec(path(), updatePath(), starting, forceSend, auth);
        } catch (EngineError refusal) {
            if (stops && !refusal.retryable()) {
                manager.updateService(service.id(), StoppedSpec::start);
            }
            throw refusal;
        }
    }

    private RemoteException needsFreshReading() {
        return new RemoteException("Service " + service.name() + " must be read again", /* retryable= */ true);
    }

    /**
     * Modifies a spec so that Swarm never rolls back a service that writes to a volume. It would not wait for a slow task, and
     * would start an earlier image on files that it cannot use.
     */
    public static ObjectNode guardData(ObjectNode spec) {
        TaskTemplate template = TaskTemplate.of(spec);
        boolean writesData = !SoleWriter.written(template).isEmpty()
                || template.mounts().stream()
                        .anyMatch(mount -> !mount.readOnly()
                                && !mount.source().isEmpty()
                                && Set.of("volume", "cluster").contains(mount.type()));
        if (writesData) {
            FailureAction.leaveToSkep(spec);
        }
        return spec;
    }

    private boolean needsStop(SwarmService after, boolean keepsTasks) throws RemoteException, InterruptedException {
        if (SoleWriter.exclusive(after).isEmpty()
                || after.startsFirst()
                || SoleWriter.waitsForPort(Placement.of(service), Placement.of(after))) {
            return false;
        }
        // A change of the placement only moves tasks to other nodes.
        boolean replacesTasks = !keepsTasks
                && !EngineJson.isEquivalent(service.taskSpecWithout("Placement"), after.taskSpecWithout("Placement"));
        if (!replacesTasks && !service.hasUnfinishedUpdate()) {
            return false;
        }
        Set<String> staying = replacesTasks
                ? Set.of()
                : SwarmTask.upToDate(manager, service.id()).stream()
                        .map(SwarmTask::id)
                        .collect(Collectors.toSet());
        return SwarmTask.ofService(manager, service.id()).stream()
                .filter(task -> !task.hasEnded() && !task.nodeId().isEmpty() && !staying.contains(task.id()))
                .anyMatch(task -> isSlow(task.template()));
    }

    private boolean isSlow(TaskTemplate template) {
        return SoleWriter.outlastsSwarm(template.stopGracePeriod(DefaultStopTimeout.of(context)));
    }

    private void awaitTasks(Predicate<SwarmTask> selected) throws RemoteException, InterruptedException {
        GracePeriods.requireEnded(
                context,
                Optional.of(manager),
                service.name(),
                reader -> SwarmTask.ofService(reader, service.id()).stream()
                        .filter(selected)
                        .toList());
    }

    /**
     * Waits for the stopping tasks of other services, such as one that was renamed, if they write to data that a service is about to
     * take over.
     *
     * @param held the data that the service writes to already
     */
    public static void awaitOtherWriters(ApplyContext context, SwarmService service, List<String> held)
            throws RemoteException, InterruptedException {
        List<String> taken = SoleWriter.written(service.template()).stream()
                .filter(source -> !held.contains(source))
                .toList();
        if (taken.isEmpty()) {
            return;
        }
        GracePeriods.requireEnded(
                context,
                Optional.empty(),
                "the predecessor of " + service.name(),
                reader -> SwarmTask.matching(reader, Map.of("desired-state", List.of("shutdown", "remove"))).stream()
                        .filter(task ->
                                task.isUnwanted() && !Collections.disjoint(taken, SoleWriter.written(task.template())))
                        .toList());
    }

    /** Returns whether the service's previous spec is a stopped one. */
    public static boolean wasStopped(SwarmService service) {
        return StoppedSpec.isStopped(service.json().path("PreviousSpec"));
    }

    /** Returns to a {@link PreviousSpec}, and leaves the service with the status of an update that Swarm rolls back. */
    @WithoutEffect("It is the failure action of an update, whose own step has declared the restart.")
    public boolean rollBack(SwarmService previous) throws RemoteException, InterruptedException {
        ApiPath rollback = updatePath().with("rollback", "previous");
        if (EngineJson.isEquivalent(previous.spec(), service.json().path("PreviousSpec"))
                && !needsStop(previous, /* keepsTasks= */ false)) {
            if (!SoleWriter.exclusive(previous).isEmpty()) {
                awaitTasks(SwarmTask::isUnwanted);
            }
            // Swarm may have begun its own rollback meanwhile, which another would undo.
            Predicate<ObjectNode> isNeeded = current -> !new SwarmService(current).isRolledBack();
            return manager.updateSpec(path(), rollback, (_, spec) -> spec, isNeeded, RegistryAuth.NONE);
        }
        send(_ -> (ObjectNode) previous.spec().deepCopy());
        // Swarm never completes the rollback of a global service that has no task yet, and does not wait for one that
        // it has.
        context.poll(
                ORCHESTRATOR_TIMEOUT,
                "Service " + service.name() + " did not get a task of its earlier release",
                () -> SwarmTask.upToDate(manager, service.id()),
                tasks -> previous.replicas().equals(Optional.of(0L))
                        || tasks.stream()
                                .anyMatch(task -> task.isUnschedulable()
                                        || !Set.of("new", "pending").contains(task.state())),
                SwarmTask::describe);
        forgetStop();
        return resend(rollback);
    }

    /** Makes the present spec the previous one too, so that {@code docker service rollback} cannot stop the service. */
    public boolean forgetStop() throws RemoteException, InterruptedException {
        return resend(updatePath());
    }

    @WithoutEffect("The spec is sent unchanged, which replaces no task.")
    private boolean resend(ApiPath target) throws RemoteException, InterruptedException {
        return manager.updateSpec(path(), target, (_, spec) -> spec, _ -> true, RegistryAuth.NONE);
    }

    /** Returns a service that has only a spec. */
    public static SwarmService withSpec(JsonNode spec) {
        return new SwarmService(EngineJson.object().set("Spec", spec));
    }

    private ApiPath path() {
        return ApiPath.to("/services", service.id());
    }

    private ApiPath updatePath() {
        return ApiPath.to("/services", service.id(), "update");
    }
}
