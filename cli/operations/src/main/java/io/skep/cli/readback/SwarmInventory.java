package io.skep.cli.readback;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.manager.SwarmOutputs;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The swarm at one moment. Jobs are left out, because their tasks are meant to end.
 *
 * @param nodes by ID; empty if only services were read
 * @param hosts the host of each node in the state, by the node's ID
 * @param services by name
 * @param tasks by their service's ID
 */
record SwarmInventory(
        Map<String, NodeView> nodes,
        Map<String, Address> hosts,
        SortedMap<String, SwarmService> services,
        Map<String, List<SwarmTask>> tasks) {

    private static final SwarmInventory NO_SWARM = new SwarmInventory(Map.of(), Map.of(), new TreeMap<>(), Map.of());

    /** Reads as much of the swarm as these steps can reach. */
    static SwarmInventory read(ReadContext context, Footprint footprint) throws RemoteException, InterruptedException {
        if (SwarmOutputs.stored(context).clusterId().isEmpty()) {
            return NO_SWARM;
        }
        EngineReader manager = findManager(context);
        boolean onlyServices = footprint.hasOnlyServices();
        Set<String> names = footprint.byName(Kinds.SERVICE).keySet();
        SortedMap<String, SwarmService> services = new TreeMap<>();
        SwarmService.list(manager).stream()
                .filter(service -> !service.mode().isJob() && (!onlyServices || names.contains(service.name())))
                .forEach(service -> services.put(service.name(), service));
        Map<String, NodeView> nodes = new TreeMap<>();
        if (!onlyServices) {
            manager.nodes().forEach(node -> nodes.put(node.id(), node));
        }
        Map<String, Address> hosts = new HashMap<>();
        NodeOutputs.nodesById(context).forEach((id, node) -> hosts.put(id, node.host()));
        return new SwarmInventory(
                nodes,
                hosts,
                services,
                readTasks(manager, services.values(), onlyServices).stream()
                        .collect(Collectors.groupingBy(SwarmTask::serviceId)));
    }

    /** Returns a manager that answers. The managers that the refresh could not reach are tried last. */
    private static EngineReader findManager(ReadContext context) throws RemoteException, InterruptedException {
        List<Address> managers = NodeOutputs.storedManagers(context).stream()
                .map(Address::host)
                .sorted(Comparator.comparing(host -> context.observed(host.engine()) instanceof Observed.Unreachable))
                .toList();
        for (Address host : managers) {
            Optional<Managers.SearchResult.Reached> reached = Managers.reach(context, host);
            if (reached.isPresent()) {
                return reached.get().engine();
            }
        }
        throw new RemoteException("no manager answered", true);
    }

    private static List<SwarmTask> readTasks(
            EngineReader manager, Collection<SwarmService> services, boolean onlyServices)
            throws RemoteException, InterruptedException {
        if (services.isEmpty()) {
            return List.of();
        }
        return onlyServices && services.size() == 1
                ? SwarmTask.ofService(manager, services.iterator().next().id())
                : SwarmTask.list(manager);
    }

    Optional<SwarmService> service(String name) {
        return Optional.ofNullable(services.get(name));
    }

    Optional<NodeView> node(String id) {
        return Optional.ofNullable(nodes.get(id));
    }

    Optional<Address> hostOf(String nodeId) {
        return Optional.ofNullable(hosts.get(nodeId));
    }

    String nameOf(String nodeId) {
        return hostOf(nodeId)
                .map(host -> host.withoutDeposedSuffix().label())
                .or(() -> node(nodeId).map(NodeView::displayName))
                .orElse(nodeId);
    }

    /** Returns the tasks of the service with this name, including their history. */
    List<SwarmTask> tasksOf(String name) {
        return service(name)
                .map(service -> tasks.getOrDefault(service.id(), List.of()))
                .orElse(List.of());
    }

    List<SwarmTask> runningTasksOf(String name) {
        return tasksOf(name).stream().filter(SwarmTask::runsAsDesired).toList();
    }
}
