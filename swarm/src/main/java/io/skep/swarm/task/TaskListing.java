package io.skep.swarm.task;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.Managers;
import java.time.Instant;
import java.time.format.DateTimeParseException;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * All tasks known to the managers, including task history, and the names of all services.
 *
 * @param services the sorted service names
 * @param tasks the tasks sorted by service and slot, newest first within each slot
 */
public record TaskListing(List<String> services, List<TaskInfo> tasks) {
    public TaskListing {
        services = List.copyOf(services);
        tasks = List.copyOf(tasks);
    }

    /** Reads the tasks from any manager, or returns empty if there is no swarm. Fails if no manager responds. */
    public static Optional<TaskListing> read(ReadContext context) throws RemoteException, InterruptedException {
        return switch (Managers.find(context)) {
            case Managers.SearchResult.NoSwarm() -> Optional.empty();
            case Managers.SearchResult.Unavailable unavailable -> throw unavailable.error();
            case Managers.SearchResult.Reached reached -> Optional.of(read(context, reached.engine()));
        };
    }

    /** Reads the tasks from the given manager. */
    public static TaskListing read(ReadContext context, EngineReader manager)
            throws RemoteException, InterruptedException {
        SortedMap<String, String> services = new TreeMap<>();
        for (ObjectNode service : manager.list(ApiPath.to("/services"))) {
            services.put(
                    service.path("ID").asString(""),
                    service.path("Spec").path("Name").asString(""));
        }
        SortedMap<String, String> nodes = new TreeMap<>();
        for (ObjectNode node : manager.list(ApiPath.to("/nodes"))) {
            nodes.put(
                    node.path("ID").asString(""),
                    node.path("Description").path("Hostname").asString(""));
        }
        Map<String, Address> hosts = hostsByNodeId(context);
        List<TaskInfo> tasks = new ArrayList<>();
        for (ObjectNode task : manager.list(ApiPath.to("/tasks"))) {
            tasks.add(toTaskInfo(task, services, nodes, hosts));
        }
        tasks.sort(Comparator.comparing(TaskInfo::service)
                .thenComparingLong(TaskInfo::slot)
                .thenComparing(TaskInfo::hostName)
                .thenComparing(task -> task.since().orElse(Instant.EPOCH), Comparator.reverseOrder())
                .thenComparing(TaskInfo::id));
        return new TaskListing(services.values().stream().sorted().toList(), tasks);
    }

    /** Returns the hosts that skep joined to the swarm, by node ID. */
    private static Map<String, Address> hostsByNodeId(ReadContext context) {
        Map<String, Address> hosts = new TreeMap<>();
        context.outputs(Kinds.NODE)
                .forEach((address, outputs) ->
                        Values.textOf(outputs, "node_id").ifPresent(id -> hosts.put(id, address.host())));
        return hosts;
    }

    private static TaskInfo toTaskInfo(
            JsonNode task, Map<String, String> services, Map<String, String> nodes, Map<String, Address> hosts) {
        JsonNode status = task.path("Status");
        String nodeId = task.path("NodeID").asString("");
        String serviceId = task.path("ServiceID").asString("");
        return new TaskInfo(
                task.path("ID").asString(""),
                services.getOrDefault(serviceId, serviceId),
                task.path("Slot").asLong(0),
                nodes.getOrDefault(nodeId, nodeId),
                Optional.ofNullable(hosts.get(nodeId)),
                status.path("State").asString("unknown"),
                task.path("DesiredState").asString(""),
                parseTimestamp(status.path("Timestamp").asString("")),
                status.path("Err").asString(""),
                task.path("Spec").path("ContainerSpec").path("Image").asString(""),
                status.path("ContainerStatus").path("ContainerID").asString(""));
    }

    private static Optional<Instant> parseTimestamp(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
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
