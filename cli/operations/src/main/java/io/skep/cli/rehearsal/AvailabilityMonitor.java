package io.skep.cli.rehearsal;

import io.skep.cli.connection.HostConnections;
import io.skep.cli.connection.SshHostConnections;
import io.skep.plans.apply.Hosts;
import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.runtime.ResourceOutputs;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observations;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.health.NodeStatus;
import io.skep.swarm.health.SwarmStatus;
import io.skep.swarm.health.SwarmStatusReader;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.Membership;
import io.skep.swarm.service.rollout.RolloutFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures how far services and the quorum drop during {@code skep rehearse}, which applies a change to a throwaway
 * copy of the cluster. Simulated hosts are sampled after every step, and lab hosts several times a second. Thread-safe.
 */
final class AvailabilityMonitor implements EventListener, AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration SETTLING_TIME = Duration.ofSeconds(30);

    private final OperationContext copy;
    private final Ownership ownership;

    /** The monitor's own connections to lab hosts. Empty if the hosts are simulated. */
    private final Optional<HostConnections> ownConnections;

    /** The resources that have a step that takes an engine down. */
    private final Set<Address> restarted;

    /** The hosts whose engine a running step may have taken down, by step ID. They count as down for the quorum. */
    private final Map<String, Address> restartingByStep = new ConcurrentHashMap<>();

    /** Whether {@link #outputs} must be loaded from the state again, because a step has ended. */
    private final AtomicBoolean stateChanged = new AtomicBoolean(true);
    // The number of running tasks by service name: at the first sample, at its lowest, and at the latest sample.
    private final SortedMap<String, Long> before = new TreeMap<>();
    private final SortedMap<String, Long> lowest = new TreeMap<>();
    private final SortedMap<String, Long> latest = new TreeMap<>();
    private final Map<String, String> taskErrors = new TreeMap<>();
    private final Thread poller = Thread.ofVirtual().unstarted(this::poll);
    private ResourceOutputs outputs = new ResourceOutputs();
    private volatile List<NodeStatus> managers = List.of();
    private final AtomicReference<Optional<RehearsalReport.QuorumMargin>> quorum =
            new AtomicReference<>(Optional.empty());
    private volatile boolean tasksMissing;
    private volatile boolean stopping;

    /** The exception that ended the polling thread, which {@link #finish} throws. */
    private volatile Optional<RuntimeException> failure = Optional.empty();

    AvailabilityMonitor(OperationContext copy, Plan plan, boolean simulated) {
        this.ownership = new Ownership(plan.topology(), plan.lineage());
        // Use separate connections that only watch. A read on the apply's connections could start an engine that a step
        // has stopped.
        this.ownConnections = simulated ? Optional.empty() : Optional.of(new SshHostConnections());
        ownConnections.ifPresent(HostConnections::watch);
        this.copy = new OperationContext(
                copy.directory(),
                copy.dataDirectory(),
                copy.types(),
                copy.rules(),
                copy.store(),
                ownConnections.<Hosts>map(hosts -> hosts).orElse(copy.hosts()),
                copy.credentials(),
                copy.environment(),
                copy.resolver(),
                _ -> {},
                copy.clock(),
                copy.lineageGenerator(),
                1,
                Duration.ZERO,
                new Redactor(),
                Providers.NONE);
        this.restarted = plan.steps().stream()
                .filter(planned -> planned.effects().stream().anyMatch(Effect.EngineDown.class::isInstance))
                .map(planned -> planned.step().address())
                .collect(Collectors.toSet());
    }

    /** Takes the first sample, and keeps sampling lab hosts until {@link #finish} or {@link #close}. */
    void start() throws InterruptedException {
        sampleOrFail();
        synchronized (this) {
            before.putAll(latest);
            lowest.putAll(latest);
        }
        if (ownConnections.isPresent()) {
            poller.start();
        }
    }

    /**
     * Waits a while for missing tasks on lab hosts to start, because Swarm can report a rollback as complete before its
     * tasks run.
     */
    void awaitMissingTasks(BooleanSupplier interrupted) throws InterruptedException {
        if (ownConnections.isEmpty()) {
            return;
        }
        Instant deadline = copy.clock().now().plus(SETTLING_TIME);
        sample();
        while (tasksMissing && !interrupted.getAsBoolean() && copy.clock().now().isBefore(deadline)) {
            copy.clock().pause(INTERVAL);
        }
    }

    /** Takes the last sample. If no manager responds, the sample before it stands. */
    void finish() throws InterruptedException {
        stopPolling();
        if (failure.isPresent()) {
            throw failure.get();
        }
        stateChanged.set(true);
        sample();
        readTaskErrors();
    }

    /**
     * Records each service's latest task error. It reads the task history, because a service's status no longer shows a
     * failure once the service is rolled back.
     */
    private synchronized void readTaskErrors() throws InterruptedException {
        if (!(Managers.find(readContext()) instanceof Managers.SearchResult.Reached reached)) {
            return;
        }
        try {
            List<SwarmTask> tasks = SwarmTask.list(reached.engine());
            for (SwarmService service : SwarmService.list(reached.engine())) {
                tasks.stream()
                        .filter(task -> task.serviceId().equals(service.id()))
                        .filter(task -> RolloutFailure.taskError(task).isPresent())
                        .max(Comparator.comparingLong(SwarmTask::version))
                        .flatMap(RolloutFailure::taskError)
                        .ifPresent(error -> taskErrors.put(service.name(), error));
            }
        } catch (RemoteException e) {
            latest.keySet().forEach(name -> taskErrors.put(name, "not known: " + FailureMessage.of(e)));
        }
    }

    @Override
    public void onEvent(Event event) {
        switch (event) {
            case Event.StepStarted(String id, Step step) -> {
                if (restarted.contains(step.address())) {
                    restartingByStep.put(id, step.address().host());
                    // Count the host as down right away, because a restart can be over before a sample or the other
                    // managers notice it.
                    recordQuorum(NodeStatus::reachable);
                }
            }
            case Event.StepCompleted completed ->
                stepEnded(completed.id(), completed.step().address());
            case Event.StepFailed failed -> stepEnded(failed.id(), failed.step().address());
            default -> {}
        }
    }

    private synchronized boolean ranBefore(Address service) {
        return before.containsKey(ObjectNames.dockerName(service));
    }

    private void stepEnded(String id, Address resource) {
        restartingByStep.remove(id);
        // The state only tells how to reach the managers, which no service changes.
        boolean isService = resource.is(Kinds.SERVICE);
        if (!isService) {
            stateChanged.set(true);
        }
        // A new service takes no task from another.
        if (ownConnections.isEmpty() && (!isService || ranBefore(resource))) {
            try {
                sample();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void poll() {
        try {
            while (!stopping) {
                sample();
                copy.clock().pause(INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            failure = Optional.of(e);
        }
    }

    private void sampleOrFail() throws InterruptedException {
        if (!sample() && !readContext().outputs(Kinds.NODE).isEmpty()) {
            throw new UserError(
                    "No manager of the copy responds, so the change was not rehearsed. Run `skep rehearse` again.");
        }
    }

    /**
     * Records the current task counts and quorum, and returns whether a manager reported the swarm's status. If none
     * did, records only the quorum, by asking each manager whether it is up.
     */
    private synchronized boolean sample() throws InterruptedException {
        ReadContext context = readContext();
        Optional<SwarmStatus> status = readStatus(context);
        if (status.isEmpty()) {
            Set<String> responding = new HashSet<>();
            for (NodeStatus manager : managers) {
                if (manager.host().isPresent()
                        && responds(context, manager.host().get())) {
                    responding.add(manager.id());
                }
            }
            recordQuorum(manager -> responding.contains(manager.id()));
            return false;
        }
        managers = status.get().nodes().stream().filter(NodeStatus::manager).toList();
        recordQuorum(NodeStatus::reachable);
        latest.clear();
        status.get().services().stream()
                .filter(service -> !service.mode().endsWith("job"))
                .forEach(service -> latest.put(service.name(), service.running()));
        tasksMissing = status.get().services().stream()
                .anyMatch(service -> latest.containsKey(service.name()) && !service.hasAllTasks());
        lowest.replaceAll((name, count) -> Math.min(count, latest.getOrDefault(name, 0L)));
        return true;
    }

    private static Optional<SwarmStatus> readStatus(ReadContext context) throws InterruptedException {
        try {
            return SwarmStatusReader.readFromManagerOnly(context);
        } catch (RemoteException _) {
            // This is expected during an election. The caller asks each manager instead.
            return Optional.empty();
        }
    }

    private static boolean responds(ReadContext context, Address host) throws InterruptedException {
        try {
            return Membership.of(HostEngines.reader(context, host)).isActive();
        } catch (RemoteException _) {
            return false;
        }
    }

    /** Counts the managers that are up and not restarting, and keeps the count if its margin is the lowest so far. */
    private void recordQuorum(Predicate<NodeStatus> isUp) {
        List<NodeStatus> current = managers;
        if (current.isEmpty()) {
            return;
        }
        long up = current.stream()
                .filter(isUp)
                .filter(manager ->
                        manager.host().filter(restartingByStep::containsValue).isEmpty())
                .count();
        RehearsalReport.QuorumMargin now = new RehearsalReport.QuorumMargin((int) up, current.size());
        quorum.updateAndGet(
                least -> least.filter(prior -> prior.margin() <= now.margin()).or(() -> Optional.of(now)));
    }

    private synchronized ReadContext readContext() {
        if (stateChanged.getAndSet(false)) {
            ResourceOutputs loaded = new ResourceOutputs();
            copy.store()
                    .load()
                    .ifPresent(state ->
                            state.resources().forEach((address, stored) -> loaded.merge(address, stored.outputs())));
            outputs = loaded;
        }
        return new RefreshView(copy, ownership, outputs, Observations.NONE);
    }

    synchronized List<RehearsalReport.ReplicaCounts> services() {
        return Stream.concat(before.keySet().stream(), latest.keySet().stream())
                .distinct()
                .sorted()
                .map(name -> new RehearsalReport.ReplicaCounts(
                        name,
                        Optional.ofNullable(before.get(name)),
                        Optional.ofNullable(lowest.get(name)),
                        Optional.ofNullable(latest.get(name)),
                        Optional.ofNullable(taskErrors.get(name))))
                .toList();
    }

    Optional<RehearsalReport.QuorumMargin> quorum() {
        return quorum.get();
    }

    private void stopPolling() throws InterruptedException {
        if (poller.isAlive()) {
            stopping = true;
            poller.join();
        }
    }

    @Override
    public void close() {
        stopping = true;
        ownConnections.ifPresent(HostConnections::close);
    }
}
