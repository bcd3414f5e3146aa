package io.skep.swarm.service.rollout;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;
import static io.skep.plans.warning.ProgressWarnings.WORKLOAD_DISRUPTED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.ConvergenceException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.ObjectStep;
import io.skep.swarm.engineapi.document.OneShot;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.ManagerPoll;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.rollout.RolloutMonitor.RolloutStatus;
import io.skep.swarm.service.spec.JobRun;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.task.GraceWait;
import io.skep.swarm.service.task.LiveTask;
import io.skep.swarm.service.writer.WriterUpdate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** Waits until a service runs as desired, reporting the progress of each task, and then checks its connectivity. */
public record ConvergeService(Address address, Entries spec) implements ObjectStep, Step.Harmless, Step.Interruptible {

    /** Any number of services may be converging, so their polls take turns instead of flooding the manager. */
    private static final Semaphore POLLS = new Semaphore(20, /* fair= */ true);

    private static final NextStep FIX = NextStep.manual("Fix the cause shown above.");

    /** A failed start-first update can leave two tasks in one slot, and then Swarm has no room to continue it. */
    private static final NextStep STOP_FIRST = NextStep.manual(
            "Fix the cause shown above. If the old tasks hold the place that the new ones need, add a node, or apply"
                    + " once with the update order \"stop-first\".");

    /** The start of a sentence that {@link #forceAdvice} completes, for a task that has found no node. Swarm stops
     * scheduling a task that was waiting when its service changed.
     */
    private static final String UNSCHEDULED = "If its tasks still wait once a node has room for them";
    /** The start of a sentence that {@link #forceAdvice} completes, for a task that its node never began to prepare. */
    private static final String STALLED =
            "An engine that could not record a task, as on a full disk, does not try again. Once the node works";

    @Override
    public String title() {
        return "Wait for service " + dockerName() + " to converge";
    }

    @Override
    public boolean isPassive() {
        return true;
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        try {
            awaitWatchingFirstRun(context);
            return Entries.NONE;
        } catch (ConvergenceException failure) {
            throw withAdvice(context, failure);
        }
    }

    void awaitWatchingFirstRun(ApplyContext context) throws RemoteException, InterruptedException {
        await(context, serviceInFirstRun(context));
    }

    /** Returns a failure with advice on what is serving now. */
    RemoteException withAdvice(ApplyContext context, ConvergenceException failure) throws InterruptedException {
        ServiceSpec desired = ServiceSpec.of(context.resolve(spec));
        if (desired.mode().isJob()) {
            return failure;
        }
        List<NextStep> steps = new ArrayList<>(failure.nextSteps().isEmpty() ? List.of(FIX) : failure.nextSteps());
        try {
            steps.addAll(0, Managers.executeOnce(context, manager -> lostTaskAdvice(context, manager)));
            steps.add(Managers.executeOnce(context, manager -> releaseAdvice(context, manager, desired)));
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED, "the tasks of " + dockerName() + " could not be read: " + FailureMessage.of(e));
            steps.add(NextStep.manual("Run `skep ps " + dockerName() + "` to see what is serving now."));
        }
        return failure.advising(steps);
    }

    /** Returns the service if this rollout shows whether it {@linkplain OneShot runs once}. */
    private Optional<SwarmService> serviceInFirstRun(ApplyContext context)
            throws RemoteException, InterruptedException {
        if (!ServiceSpec.of(context.resolve(spec)).labels().known().containsKey(OneShot.CANDIDATE_LABEL)) {
            return Optional.empty();
        }
        return Managers.execute(context, manager -> SwarmService.named(manager, dockerName()))
                .filter(OneShot::isInFirstRun);
    }

    /** Returns advice for each node that never began a task of the service, and does not end it either. */
    private List<NextStep> lostTaskAdvice(ApplyContext context, EngineReader manager)
            throws RemoteException, InterruptedException {
        Instant overdue = context.now().minus(RolloutMonitor.SCHEDULING_TIMEOUT);
        Set<String> nodeIds = SwarmTask.ofService(
                        manager, SwarmService.require(manager, dockerName()).id())
                .stream()
                .filter(task -> task.isUnwanted() && task.isUntouchedByItsNode())
                .filter(task -> task.since().filter(overdue::isAfter).isPresent())
                .map(SwarmTask::nodeId)
                .collect(Collectors.toSet());
        return manager.nodes().stream()
                .filter(node -> node.isReady() && nodeIds.contains(node.id()))
                .map(node -> NextStep.manual("The engine on " + NodeOutputs.nameOf(context, node)
                        + " has lost a task of " + dockerName() + ", as it can on a full disk."
                        + " The task holds its ports and reservations there. Make sure that the disk has room, and "
                        + NodeOutputs.nodeWithId(context, node.id())
                                .map(managed -> "run `skep restart " + managed.label() + "`.")
                                .orElse("restart that engine.")))
                .toList();
    }

    /** Returns advice for a failed rollout: what is serving now. */
    private NextStep releaseAdvice(ApplyContext context, EngineReader manager, ServiceSpec desired)
            throws RemoteException, InterruptedException {
        SwarmService service = SwarmService.require(manager, dockerName());
        List<SwarmTask> running = SwarmTask.ofService(manager, service.id()).stream()
                .filter(SwarmTask::runsAsDesired)
                .toList();
        long desiredCount = service.replicas()
                .orElse(RolloutSnapshot.of(context, manager, service, desired, awaitedReplicas(desired), Map.of())
                        .desiredCount());
        boolean hasKeptRelease = KeptRelease.allServices(manager, context.ownership()).stream()
                .anyMatch(kept -> kept.name().equals(dockerName()));
        return new ReleaseAdvice(service, ServiceSpec.of(spec), running, desiredCount, hasKeptRelease).toStep();
    }

    /** Waits until the service converges. Unlike {@link #run}, this adds no advice about a release, so it also suits a restart or a rollback. */
    public void await(ApplyContext context) throws RemoteException, InterruptedException {
        await(context, Optional.empty());
    }

    private void await(ApplyContext context, Optional<SwarmService> inFirstRun)
            throws RemoteException, InterruptedException {
        Entries values = context.resolve(spec);
        ServiceSpec desired = ServiceSpec.of(values);
        ManagerPoll<Reading> poll = poll(context, desired);
        Reading reading = nextInTurn(poll);
        RolloutMonitor monitor = monitorFrom(context, reading);
        if (inFirstRun.isPresent()) {
            monitor.requireStableFor(OneShot.WATCH_PERIOD);
        }
        GraceWait oldTasks = new GraceWait(context);
        for (; ; reading = nextInTurn(poll)) {
            RolloutSnapshot snapshot = reading.snapshot();
            SwarmService running = reading.service();
            Optional<SwarmTask> succeeded = FirstRun.succeededTask(snapshot);
            if (inFirstRun.isPresent() && succeeded.isPresent()) {
                FirstRun.complete(context, inFirstRun.get(), succeeded.get());
                return;
            }
            switch (evaluate(context, monitor, oldTasks, snapshot)) {
                case RolloutStatus.Converged() -> {
                    monitor.crashWarning().ifPresent(crashes -> context.warnNow(WORKLOAD_DISRUPTED, crashes));
                    inFirstRun.ifPresent(service -> FirstRun.noteStillRunning(context, service));
                    warnOfNoNode(context, desired, snapshot);
                    new ImageVolumeCheck(context, address, values).run(snapshot);
                    if (WriterUpdate.wasStopped(running)) {
                        Managers.execute(
                                context, manager -> update(context, manager).forgetStop());
                    }
                    ConnectivityCheck.check(context, address, desired, snapshot);
                    return;
                }
                case RolloutStatus.Failed failed -> {
                    ConvergenceException failure = RolloutFailure.of(context, dockerName(), failed);
                    if (monitor.hasStalledTask()) {
                        throw failure.advising(forceAdvice(desired, STALLED));
                    }
                    // Each update of a job creates new tasks, so none of them waits with an earlier spec.
                    if (!failed.outcome().equals("no-node") || desired.mode().isJob()) {
                        throw failure;
                    }
                    boolean blockedByOldTasks =
                            snapshot.outdated() > 0 && desired.update().startsFirst();
                    throw failure.advising(blockedByOldTasks ? STOP_FIRST : forceAdvice(desired, UNSCHEDULED));
                }
                case RolloutStatus.InProgress() -> context.sleep(monitor.pollDelay(context.now()));
            }
        }
    }

    /** Waits for the rollback that has begun, and returns whether the earlier release then runs. */
    boolean awaitRollback(ApplyContext context) throws RemoteException, InterruptedException {
        ServiceSpec desired = ServiceSpec.of(context.resolve(spec));
        ManagerPoll<Reading> poll = poll(context, desired);
        Reading reading = nextInTurn(poll);
        RolloutMonitor monitor = monitorFrom(context, reading);
        GraceWait failedTasks = new GraceWait(context);
        while (evaluate(context, monitor, failedTasks, reading.snapshot()) instanceof RolloutStatus.InProgress) {
            context.sleep(monitor.pollDelay(context.now()));
            reading = nextInTurn(poll);
        }
        return reading.snapshot().updateState().equals("rollback_completed") && monitor.allTasksRun();
    }

    private RolloutStatus evaluate(
            ApplyContext context, RolloutMonitor monitor, GraceWait oldTasks, RolloutSnapshot snapshot)
            throws InterruptedException {
        if (snapshot.runningTasks().size() < snapshot.desiredCount()
                && oldTasks.isWaitingFor(LiveTask.listed(dockerName(), snapshot.stopping(), snapshot.hostnames()))) {
            monitor.restartTimeLimits(context.now());
        }
        RolloutStatus status = monitor.evaluate(snapshot, context.now());
        boolean hasMoreTime = status instanceof RolloutStatus.Failed
                && monitor.allowTimeToHealthy(StartingContainers.timeToHealthy(context, snapshot));
        return hasMoreTime ? new RolloutStatus.InProgress() : status;
    }

    private RolloutMonitor monitorFrom(ApplyContext context, Reading first) {
        Entries values = context.resolve(spec);
        return new RolloutMonitor(
                dockerName(),
                values,
                previouslyFailedTasks(first.snapshot(), ServiceSpec.of(values)),
                context.now(),
                context::progress);
    }

    private WriterUpdate update(ApplyContext context, EngineApi manager) throws RemoteException, InterruptedException {
        return new WriterUpdate(context, manager, SwarmService.require(manager, dockerName()));
    }

    /**
     * Warns about a global service for which no node is eligible. Swarm creates no task for it, so it converges at
     * once. This is not an error, because the service may be meant for nodes that join later.
     */
    private void warnOfNoNode(ApplyContext context, ServiceSpec desired, RolloutSnapshot snapshot) {
        if (desired.mode().isGlobal()
                && snapshot.desiredCount() == 0
                && snapshot.tasks().isEmpty()) {
            context.warnNow(
                    WORKLOAD_DISRUPTED,
                    "service " + dockerName() + " runs nowhere, because no active node meets its"
                            + " constraints and platforms. Run: skep plan");
        }
    }

    /**
     * Returns the advice to force an update. skep leaves that to the user for two reasons: the API does not show which
     * tasks Swarm has given up on, and a forced update restarts the running tasks too.
     */
    private NextStep forceAdvice(ServiceSpec desired, String condition) {
        return NextStep.manual("Fix the cause shown above. " + condition + ", "
                + (desired.mode().isJob()
                        ? "start the job over with `docker service update --force " + dockerName() + "` on a manager."
                        : "replace them with `skep restart -service=" + dockerName() + "`."));
    }

    private record Reading(SwarmService service, RolloutSnapshot snapshot) {}

    private static Reading nextInTurn(ManagerPoll<Reading> poll) throws RemoteException, InterruptedException {
        POLLS.acquire();
        try {
            return poll.next();
        } finally {
            POLLS.release();
        }
    }

    private ManagerPoll<Reading> poll(ApplyContext context, ServiceSpec desired) {
        Map<String, String> hostnames = new HashMap<>();
        return new ManagerPoll<>(context, manager -> {
            Reading reading = read(context, manager, desired, hostnames);
            hostnames.putAll(reading.snapshot().hostnames());
            return reading;
        });
    }

    private Reading read(ApplyContext context, EngineReader manager, ServiceSpec desired, Map<String, String> hostnames)
            throws RemoteException, InterruptedException {
        String removed = "Service " + dockerName() + " was removed while skep was waiting for it to converge";
        SwarmService service = SwarmService.named(manager, dockerName())
                .orElseThrow(() -> new RemoteException(removed, /* retryable= */ false));
        return new Reading(
                service, RolloutSnapshot.of(context, manager, service, desired, awaitedReplicas(desired), hostnames));
    }

    /** The spec has no count if another tool may scale the service. A {@link ServiceSpec} would read that as the default of 1. */
    private Optional<Long> awaitedReplicas(ServiceSpec desired) {
        return spec.get("replicas") instanceof Value.Nothing ? Optional.empty() : desired.knownReplicas();
    }

    /** Returns the IDs of the current spec's tasks that failed in an earlier run, before this wait began. */
    private static Set<String> previouslyFailedTasks(RolloutSnapshot first, ServiceSpec desired) {
        if (desired.mode().isJob() && new JobRun(first.tasks(), desired.mode().isGlobal()).hasFailed()) {
            // The job has already failed for good. Its failed tasks are the outcome to report, so none is ignored.
            return Set.of();
        }
        return first.tasks().stream()
                .filter(SwarmTask::hasFailed)
                .map(SwarmTask::id)
                .collect(Collectors.toSet());
    }
}
