package io.skep.swarm.node.drain;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.ClusterStep;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.node.model.ReplicaStatus;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.warning.ClusterWarnings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Waits until a node that has joined runs its tasks, so that a rolling replacement drains the next node only then. If a
 * new machine image breaks a service, the replacement therefore stops after the first node.
 *
 * @param services the services to wait for, by name: those that worked when the plan was made. The value is
 *     {@link #STAYS} or {@link #CHANGES}.
 */
public record AwaitTasks(Address address, Entries services) implements ClusterStep, Step.Interruptible {

    /** The plan leaves the service as it is, so its tasks must run on the new node. */
    private static final Value STAYS = Values.text("stays");
    /**
     * The plan updates the service later. A task that fails on the new node is tolerated, because the update may fix
     * it.
     */
    private static final Value CHANGES = Values.text("changes");

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    /** How long the scheduler gets to give the node a task that has none. After that, the task is taken not to fit there. */
    private static final Duration SCHEDULING_TIME = Duration.ofSeconds(10);

    /** Returns the step for a node that joins, if the plan replaces any node and there are services to wait for. */
    public static Optional<Step> planFor(Address node, PlanContext context) {
        // If an earlier apply has joined this node and then failed here, the node's own broken tasks are still awaited.
        Set<String> ownId = context.change(node) instanceof Change.Create
                        && context.observed(node) instanceof Observed.Present present
                ? NodeOutputs.of(present.outputs()).nodeId().stream().collect(Collectors.toSet())
                : Set.of();
        List<String> services = swarmIfNodeIsReplaced(context)
                .filter(swarm -> swarm.tasks().isPresent())
                .map(swarm -> servicesRunningExceptOn(swarm, ownId))
                .orElse(List.of());
        if (services.isEmpty()) {
            return Optional.empty();
        }
        Set<String> changing = context.addresses(Kinds.SERVICE).stream()
                .filter(service -> !(context.change(service) instanceof Change.NoOp))
                .map(ObjectNames::dockerName)
                .collect(Collectors.toSet());
        SortedMap<String, Value> awaited = new TreeMap<>();
        services.forEach(name -> awaited.put(name, changing.contains(name) ? CHANGES : STAYS));
        return Optional.of(new AwaitTasks(node, new Entries(awaited)));
    }

    /** Returns a warning if the tasks were needed and could not be read. */
    public static Optional<Diagnostic> warnIfUnread(PlanContext context) {
        return swarmIfNodeIsReplaced(context)
                .flatMap(SwarmSnapshot::tasksFailure)
                .map(reason -> ClusterWarnings.SWARM_NOT_CHECKED.about(
                        Cluster.ADDRESS,
                        "The swarm's tasks could not be read, so a replaced node counts as back once it has joined: "
                                + reason + "."));
    }

    private record Replacing(boolean anyNode) {}

    private static Optional<SwarmSnapshot> swarmIfNodeIsReplaced(PlanContext context) {
        Replacing replacing = context.once(
                Replacing.class,
                () -> new Replacing(context.addresses(Kinds.NODE).stream()
                        .anyMatch(node -> context.change(node) instanceof Change.Replace)));
        return context.survey(SwarmSnapshot.class).filter(_ -> replacing.anyNode());
    }

    /** A service that was already broken when the plan was made must not stop the replacement of a node. */
    private static List<String> servicesRunningExceptOn(SwarmSnapshot swarm, Set<String> nodeIds) {
        return swarm.services().stream()
                .filter(service -> !service.mode().isJob() && !OneOff.is(service))
                .map(SwarmService::name)
                .filter(name -> swarm.tasksOf(name).stream()
                        .filter(AwaitTasks::shouldRunButDoesNot)
                        .allMatch(task -> nodeIds.contains(task.nodeId())))
                .toList();
    }

    @Override
    public String title() {
        return "Wait until " + address.label() + " runs its tasks";
    }

    @Override
    public List<Effect> effects(PlanContext context) {
        return List.of(new Effect.ReturnsNode(address));
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        String nodeId = NodeDocument.requiredId(context, address);
        Instant scheduledBy = context.now().plus(SCHEDULING_TIME);
        try {
            context.poll(
                    TIMEOUT,
                    address.label() + " has joined, but did not run its tasks",
                    () -> Managers.executeOnce(
                            context,
                            manager ->
                                    findProblem(manager, nodeId, context.now().isBefore(scheduledBy))),
                    Optional::isEmpty,
                    Optional::orElseThrow);
        } catch (RemoteException e) {
            // Another attempt would only wait as long again.
            throw e.retryable()
                    ? new RemoteException(FailureMessage.of(e) + ". No further node is replaced", false, e)
                            .advising(NextStep.manual("Fix " + address.label() + " or that service."))
                    : e;
        }
        return Entries.NONE;
    }

    private Optional<String> findProblem(EngineReader manager, String nodeId, boolean mayGetMore)
            throws RemoteException, InterruptedException {
        NodeView node = manager.node(nodeId);
        Map<String, List<SwarmTask>> tasks =
                SwarmTask.list(manager).stream().collect(Collectors.groupingBy(SwarmTask::serviceId));
        return SwarmService.list(manager).stream()
                .filter(service -> services.entries().containsKey(service.name())
                        && Placement.of(service).isEligible(node))
                .flatMap(service ->
                        problemOf(service, tasks.getOrDefault(service.id(), List.of()), nodeId, mayGetMore).stream())
                .findFirst();
    }

    /**
     * Says what the step still waits for in one service, or returns empty if the service is fine on the node.
     *
     * @param mayGetMore whether the scheduler still has time to give the node a task
     */
    private Optional<String> problemOf(SwarmService service, List<SwarmTask> tasks, String nodeId, boolean mayGetMore) {
        List<SwarmTask> own =
                tasks.stream().filter(task -> task.nodeId().equals(nodeId)).toList();
        Optional<SwarmTask> failed =
                own.stream().filter(task -> !task.error().isEmpty()).findFirst();
        if (failed.isPresent() && services.get(service.name()).equals(CHANGES)) {
            return Optional.empty();
        }
        Optional<SwarmTask> stalled =
                own.stream().filter(AwaitTasks::shouldRunButDoesNot).findFirst();
        if (stalled.isPresent()) {
            return Optional.of("a task of service " + service.name() + " is "
                    + ReplicaStatus.describeTask(failed.orElse(stalled.get())));
        }
        boolean expectsTask = service.mode().isGlobal()
                || tasks.stream()
                        .anyMatch(task ->
                                shouldRunButDoesNot(task) && task.nodeId().isEmpty());
        if (own.isEmpty() && expectsTask && mayGetMore) {
            return Optional.of("service " + service.name() + " has no task there yet");
        }
        return Optional.empty();
    }

    /** Returns whether the swarm wants a task to run, now or after its restart delay, and it does not. */
    static boolean shouldRunButDoesNot(SwarmTask task) {
        return (task.shouldRun() || task.desiredState().equals("ready")) && !task.isRunning();
    }
}
