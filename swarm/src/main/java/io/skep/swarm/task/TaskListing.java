package io.skep.swarm.task;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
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
 * All tasks that the managers remember, and the services they are of.
 *
 * @param services names of all services, in order
 * @param tasks by service and place, the newest of each place first
 */
public record TaskListing(List<String> services, List<TaskInfo> tasks) {
    public TaskListing {
        services = List.copyOf(services);
        tasks = List.copyOf(tasks);
    }

    /** Asks a manager; fails where none answers. Empty where there is no swarm. */
    public static Optional<TaskListing> of(ReadContext window) throws RemoteException, InterruptedException {
        return switch (Managers.find(window)) {
            case Managers.Found.Gone() -> Optional.empty();
            case Managers.Found.Silent(String why, var _) -> throw new RemoteException(why, true);
            case Managers.Found.Reached reached -> Optional.of(of(window, reached.engine()));
        };
    }

    /** Asks this manager. */
    public static TaskListing of(ReadContext window, EngineReader manager) throws RemoteException, InterruptedException {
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
        Map<String, Address> hosts = hosts(window);
        List<TaskInfo> tasks = new ArrayList<>();
        for (ObjectNode task : manager.list(ApiPath.to("/tasks"))) {
            tasks.add(sight(task, services, nodes, hosts));
        }
        tasks.sort(Comparator.comparing(TaskInfo::service)
                .thenComparingLong(TaskInfo::slot)
                .thenComparing(TaskInfo::where)
                .thenComparing(task -> task.since().orElse(Instant.EPOCH), Comparator.reverseOrder())
                .thenComparing(TaskInfo::id));
        return new TaskListing(services.values().stream().sorted().toList(), tasks);
    }

    /** The hosts that skep brought into the swarm, by the ids of their nodes. */
    private static Map<String, Address> hosts(ReadContext window) {
        Map<String, Address> hosts = new TreeMap<>();
        window.outputs("node")
                .forEach((address, outputs) ->
                        Values.textOf(outputs, "node_id").ifPresent(id -> hosts.put(id, address.as("host"))));
        return hosts;
    }

    private static TaskInfo sight(
            JsonNode task, Map<String, String> services, Map<String, String> nodes, Map<String, Address> hosts) {
        JsonNode status = task.path("Status");
        String node = task.path("NodeID").asString("");
        String service = task.path("ServiceID").asString("");
        return new TaskInfo(
                task.path("ID").asString(""),
                services.getOrDefault(service, service),
                task.path("Slot").asLong(0),
                nodes.getOrDefault(node, node),
                Optional.ofNullable(hosts.get(node)),
                status.path("State").asString("unknown"),
                task.path("DesiredState").asString(""),
                moment(status.path("Timestamp").asString("")),
                status.path("Err").asString(""),
                task.path("Spec").path("ContainerSpec").path("Image").asString(""),
                status.path("ContainerStatus").path("ContainerID").asString(""));
    }

    private static Optional<Instant> moment(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
        } catch (DateTimeParseException strange) {
            return Optional.empty();
        }
    }

    /**
     * What matters now: the tasks that are not over, and where none of a place runs, the newest that broke there, which tells why.
     */
    public List<TaskInfo> present() {
        Set<String> told = tasks.stream()
                .filter(TaskInfo::running)
                .map(TaskInfo::place)
                .collect(Collectors.toCollection(HashSet::new));
        List<TaskInfo> present = new ArrayList<>();
        for (TaskInfo task : tasks) {
            if (!task.over() || (task.broken() && told.add(task.place()))) {
                present.add(task);
            }
        }
        return present;
    }
}
