package io.skep.swarm.service.task;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All tasks known to the managers, including task history, and all services.
 *
 * @param lookup the services
 * @param tasks the tasks sorted by service and slot, newest first within each slot
 */
public record TaskListing(ServiceLookup lookup, List<TaskInfo> tasks) {
    public TaskListing {
        tasks = List.copyOf(tasks);
    }

    /** Returns the sorted names of the services. */
    public List<String> services() {
        return lookup.names();
    }

    /** Reads the tasks from any manager, or returns empty if there is no swarm. Fails if no manager responds. */
    public static Optional<TaskListing> read(ReadContext context) throws RemoteException, InterruptedException {
        Optional<Managers.SearchResult.Reached> manager = Managers.require(context);
        return manager.isEmpty()
                ? Optional.empty()
                : Optional.of(read(context, manager.get().engine()));
    }

    /** Reads the tasks from the given manager. */
    public static TaskListing read(ReadContext context, EngineReader manager)
            throws RemoteException, InterruptedException {
        return of(context, manager, SwarmTask.list(manager));
    }

    /** Like {@link #read(ReadContext, EngineReader)}, with the causes that the managers do not report. */
    public static TaskListing read(ReadContext context, EngineReader manager, TaskCauses causes)
            throws RemoteException, InterruptedException {
        return of(context, manager, causes.explain(context, manager, SwarmTask.list(manager)));
    }

    /** Describes tasks that have been read from the given manager. */
    public static TaskListing of(ReadContext context, EngineReader manager, List<SwarmTask> listed)
            throws RemoteException, InterruptedException {
        SortedMap<String, String> services = new TreeMap<>();
        ServiceLookup lookup = ServiceLookup.read(manager);
        lookup.services().forEach(service -> services.put(service.id(), service.name()));
        SortedMap<String, String> nodes = new TreeMap<>();
        manager.nodes().forEach(node -> nodes.put(node.id(), node.hostname()));
        Map<String, Address> nodesById = NodeOutputs.nodesById(context);
        List<TaskInfo> tasks = new ArrayList<>();
        for (SwarmTask task : listed) {
            tasks.add(toTaskInfo(task, services, nodes, nodesById));
        }
        tasks.sort(Comparator.comparing(TaskInfo::service)
                .thenComparingLong(TaskInfo::slot)
                .thenComparing(TaskInfo::hostName)
                .thenComparing(task -> task.since().orElse(Instant.EPOCH), Comparator.reverseOrder())
                .thenComparing(TaskInfo::id));
        return new TaskListing(lookup, tasks);
    }

    private static TaskInfo toTaskInfo(
            SwarmTask task, Map<String, String> services, Map<String, String> nodes, Map<String, Address> nodesById) {
        return new TaskInfo(
                task.id(),
                services.getOrDefault(task.serviceId(), task.serviceId()),
                task.slotNumber(),
                nodes.getOrDefault(task.nodeId(), task.nodeId()),
                Optional.ofNullable(nodesById.get(task.nodeId())).map(Address::host),
                task.state().isEmpty() ? "unknown" : task.state(),
                task.desiredState(),
                task.since(),
                task.reason(),
                task.template().image(),
                task.containerId());
    }

    /**
     * Returns the unfinished tasks. For each slot without a running task, also returns its newest failed task, which
     * shows the cause.
     */
    public List<TaskInfo> currentTasks() {
        Set<String> coveredSlots = tasks.stream()
                .filter(TaskInfo::isRunning)
                .map(TaskInfo::slotKey)
                .collect(Collectors.toCollection(HashSet::new));
        List<TaskInfo> current = new ArrayList<>();
        for (TaskInfo task : tasks) {
            if (!task.isFinished() || (task.hasFailed() && coveredSlots.add(task.slotKey()))) {
                current.add(task);
            }
        }
        return current;
    }
}
