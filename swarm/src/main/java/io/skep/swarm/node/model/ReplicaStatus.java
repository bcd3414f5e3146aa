package io.skep.swarm.node.model;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.service.ServiceType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The task counts of a replicated service at one point in time.
 *
 * @param id the service ID
 * @param replicas the desired number of tasks, excluding surge replicas
 * @param surges the number of extra replicas added for a drain, by the ID of the drained node
 * @param managed whether this state created or imported the service
 * @param startsFirst whether the service's updates start a new task before stopping the old one
 * @param running the number of tasks that are running as desired, by node ID
 * @param irreplaceable why a task would not be replaced if it stopped, by node ID
 * @param schedulingError why a task cannot be scheduled; empty if every task has a node
 */
public record ReplicaStatus(
        String id,
        String name,
        long replicas,
        SortedMap<String, Long> surges,
        boolean managed,
        boolean startsFirst,
        SortedMap<String, Long> running,
        SortedMap<String, String> irreplaceable,
        Optional<String> schedulingError) {

    /** Returns the status of every replicated service. Global services and jobs have no replica count to maintain. */
    public static List<ReplicaStatus> of(EngineReader manager, ReadContext context)
            throws RemoteException, InterruptedException {
        Map<String, List<SwarmTask>> tasks =
                SwarmTask.list(manager).stream().collect(Collectors.groupingBy(SwarmTask::serviceId));
        return SwarmService.list(manager).stream()
                .flatMap(
                        service -> of(
                                service,
                                tasks.getOrDefault(service.id(), List.of()),
                                ServiceType.isManaged(context, service))
                                .stream())
                .toList();
    }

    /** Returns the status of a service with these tasks, or empty unless it is replicated. */
    public static Optional<ReplicaStatus> of(SwarmService service, List<SwarmTask> serviceTasks, boolean managed) {
        SortedMap<String, Long> surges = new TreeMap<>();
        service.labels().properties().stream()
                .filter(label -> label.getKey().startsWith(OwnerLabels.SURGE_PREFIX))
                .forEach(label -> surges.put(
                        label.getKey().substring(OwnerLabels.SURGE_PREFIX.length()),
                        label.getValue().asLong(0)));
        SortedMap<String, Long> running = new TreeMap<>();
        Optional<String> schedulingError = Optional.empty();
        SortedMap<String, String> irreplaceable = new TreeMap<>();

        for (SwarmTask task : serviceTasks) {
            if (!task.shouldRun()) {
                continue;
            }
            if (task.isRunning()) {
                String node = task.nodeId();
                running.merge(node, 1L, Long::sum);
                noReplacementReason(task, serviceTasks).ifPresent(reason -> irreplaceable.put(node, reason));
            } else if (task.nodeId().isEmpty() && !task.error().isEmpty()) {
                schedulingError = Optional.of(task.error());
            }
        }
        Optional<String> error = schedulingError;
        return service.replicas()
                .map(replicas -> new ReplicaStatus(
                        service.id(),
                        service.name(),
                        replicas - service.surgeReplicas(),
                        surges,
                        managed,
                        service.startsFirst(),
                        running,
                        irreplaceable,
                        error));
    }

    /**
     * Returns a task's state, followed by Swarm's error message if there is one, such as {@code rejected No such
     * image}.
     */
    public static String describeTask(SwarmTask task) {
        return ((task.state().isEmpty() ? "unknown" : task.state()) + " " + task.error()).strip();
    }

    /** Returns the number of tasks running on the node. */
    public long runningOn(String nodeId) {
        return running.getOrDefault(nodeId, 0L);
    }

    /**
     * Returns a message if draining the node would permanently stop a task of this service, or empty if it would not.
     */
    public Optional<String> lossOn(String nodeId) {
        return Optional.ofNullable(irreplaceable.get(nodeId))
                .map(reason -> "Swarm would not replace the tasks of service " + name + ", because " + reason);
    }

    /** Returns the total number of running tasks. */
    public long totalRunning() {
        return running.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the number of tasks running on other nodes. */
    public long runningElsewhere(String nodeId) {
        return totalRunning() - runningOn(nodeId);
    }

    /** Returns the number of running tasks that are neither on the node, nor about to stop in another node's drain. */
    public long stayingWithout(String nodeId) {
        return runningElsewhere(nodeId)
                - surges.entrySet().stream()
                        .filter(surge -> !surge.getKey().equals(nodeId))
                        .mapToLong(surge -> Math.min(surge.getValue(), runningOn(surge.getKey())))
                        .sum();
    }

    /** Returns whether fewer tasks are running than desired. */
    public boolean isDegraded() {
        return totalRunning() < replicas;
    }

    /** Returns a summary such as {@code web runs 1 of 2 tasks}, followed by the scheduling error if there is one. */
    public String describe() {
        return name + " runs " + totalRunning() + " of " + replicas + " tasks"
                + schedulingError.map(reason -> " (" + reason + ")").orElse("");
    }

    /** Returns a clause such as {@code service db is down}, for a service whose tasks no other node can run. */
    public String describeShortage() {
        return "service " + name
                + (totalRunning() == 0 ? " is down" : " runs only " + totalRunning() + " of " + replicas + " tasks");
    }

    /**
     * Returns why Swarm would not replace the task if it stopped, or empty if it would. It treats a drained task like one that failed.
     *
     * @param tasks all tasks of the service, including its history
     */
    private static Optional<String> noReplacementReason(SwarmTask task, List<SwarmTask> tasks) {
        if (task.template().restartCondition().equals("none")) {
            return Optional.of("its restart condition is \"none\"");
        }
        long attempts = task.template().restartLimit();
        if (attempts == 0) {
            return Optional.empty();
        }
        long restarts = tasks.stream()
                        .filter(other -> other.slotNumber() == task.slotNumber()
                                && other.template().equals(task.template()))
                        .count()
                - 1;
        return restarts >= attempts ? Optional.of("it has used up its max_attempts of " + attempts) : Optional.empty();
    }
}
