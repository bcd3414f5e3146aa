package io.skep.swarm.service.placement;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.manager.Managers;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.network.SubnetUsage;
import io.skep.swarm.network.SwarmNetwork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The swarm at one moment, including what skep does not manage. Plans, commands, the read-back and health reports are
 * functions of it. It is a value, so the planner can use it, and a run's {@code SnapshotReader} fills it without asking twice.
 *
 * @param nodesById in the manager's order
 * @param hosts the host of each node in the state, by the node's ID
 * @param servicesByName in the manager's order
 * @param abandoned the one-off commands whose skep has gone
 * @param networks empty unless the swarm was read in full
 * @param tasks by their service's ID, with their history. Their list is by far the longest, so it is empty until asked for.
 * @param tasksFailure why the tasks are missing although they were asked for
 */
public record SwarmSnapshot(
        Map<String, NodeView> nodesById,
        Map<String, Address> hosts,
        Map<String, SwarmService> servicesByName,
        List<SwarmService> abandoned,
        Optional<List<SwarmNetwork>> networks,
        Optional<Map<String, List<SwarmTask>>> tasks,
        Optional<String> tasksFailure) {

    public static final SwarmSnapshot NO_SWARM = new SwarmSnapshot(
            Map.of(), Map.of(), Map.of(), List.of(), Optional.of(List.of()), Optional.of(Map.of()), Optional.empty());

    private static final Set<String> LIVE_STATES =
            Set.of("assigned", "accepted", "preparing", "ready", "starting", "running");

    private static final Comparator<SwarmTask> LAST_REMOVED_FIRST = Comparator.comparing(
                    (SwarmTask task) -> !task.runsAsDesired())
            .thenComparingLong(SwarmTask::slotNumber)
            .thenComparing(SwarmTask::nodeId);

    /** Reads the nodes and the services through any manager, or returns empty if there is no swarm. Fails if none responds. */
    public static Optional<SwarmSnapshot> read(ReadContext context) throws RemoteException, InterruptedException {
        Optional<Managers.SearchResult.Reached> manager = Managers.require(context);
        return manager.isEmpty()
                ? Optional.empty()
                : Optional.of(read(context, manager.get().engine()));
    }

    /** Reads the nodes and the services. */
    public static SwarmSnapshot read(ReadContext context, EngineReader manager)
            throws RemoteException, InterruptedException {
        return of(context, manager.nodes(), SwarmService.listWithOneOffs(manager));
    }

    /** Reads the nodes, the services, the tasks and the networks, all at once. */
    public static SwarmSnapshot readInFull(ReadContext context, EngineReader manager)
            throws RemoteException, InterruptedException {
        try (var nodes = FanOut.start(manager::nodes);
                var services = FanOut.start(() -> SwarmService.listWithOneOffs(manager));
                var tasks = FanOut.start(() -> SwarmTask.list(manager));
                var networks = FanOut.start(() -> SwarmNetwork.list(manager))) {
            return of(context, nodes.get(), services.get(), Optional.of(networks.get()))
                    .withTasks(tasks.get());
        }
    }

    /** A one-off command that still has its skep counts as a service, so that an impact names it. */
    public static SwarmSnapshot of(ReadContext context, List<NodeView> nodes, List<SwarmService> services) {
        return of(context, nodes, services, Optional.empty());
    }

    private static SwarmSnapshot of(
            ReadContext context,
            List<NodeView> nodes,
            List<SwarmService> services,
            Optional<List<SwarmNetwork>> networks) {
        Map<String, NodeView> nodesById = new LinkedHashMap<>();
        nodes.forEach(node -> nodesById.put(node.id(), node));
        Map<String, Address> hosts = new HashMap<>();
        NodeOutputs.nodesById(context).forEach((id, node) -> hosts.put(id, node.host()));
        Map<String, SwarmService> byName = new LinkedHashMap<>();
        List<SwarmService> abandoned = new ArrayList<>();
        for (SwarmService service : services) {
            if (OneOff.is(service) && new OneOff(service).isAbandoned(context.now())) {
                abandoned.add(service);
            } else {
                byName.put(service.name(), service);
            }
        }
        return new SwarmSnapshot(nodesById, hosts, byName, abandoned, networks, Optional.empty(), Optional.empty());
    }

    public SwarmSnapshot withTasks(EngineReader manager) throws RemoteException, InterruptedException {
        return withTasks(SwarmTask.list(manager));
    }

    public SwarmSnapshot withTasks(List<SwarmTask> listed) {
        Map<String, List<SwarmTask>> byService = listed.stream()
                .collect(Collectors.groupingBy(SwarmTask::serviceId, LinkedHashMap::new, Collectors.toList()));
        return new SwarmSnapshot(
                nodesById, hosts, servicesByName, abandoned, networks, Optional.of(byService), Optional.empty());
    }

    /** Reads the tasks, or else notes why that has failed. */
    public SwarmSnapshot withTasksIfReadable(EngineReader manager) throws InterruptedException {
        try {
            return withTasks(manager);
        } catch (RemoteException e) {
            return new SwarmSnapshot(
                    nodesById,
                    hosts,
                    servicesByName,
                    abandoned,
                    networks,
                    Optional.empty(),
                    Optional.of(FailureMessage.of(e)));
        }
    }

    public List<NodeView> nodes() {
        return List.copyOf(nodesById.values());
    }

    public Optional<NodeView> node(String id) {
        return Optional.ofNullable(nodesById.get(id));
    }

    public Optional<Address> hostOf(String nodeId) {
        return Optional.ofNullable(hosts.get(nodeId));
    }

    /** Returns the nodes of the state's hosts. */
    public SortedMap<Address, NodeView> nodesByHost() {
        SortedMap<Address, NodeView> byHost = new TreeMap<>();
        nodesById.forEach((id, node) -> hostOf(id).ifPresent(host -> byHost.put(host, node)));
        return byHost;
    }

    public Optional<NodeView> nodeOf(Address host) {
        return hosts.entrySet().stream()
                .filter(entry -> entry.getValue().equals(host))
                .flatMap(entry -> node(entry.getKey()).stream())
                .findFirst();
    }

    /** Returns a node's name for messages. */
    public String nameOf(String nodeId) {
        return hostOf(nodeId)
                .map(host -> host.withoutDeposedSuffix().label())
                .or(() -> node(nodeId).map(NodeView::displayName))
                .orElse(nodeId);
    }

    public List<SwarmService> services() {
        return List.copyOf(servicesByName.values());
    }

    public List<SwarmService> servicesWithAbandoned() {
        return Stream.concat(servicesByName.values().stream(), abandoned.stream())
                .toList();
    }

    /** Returns the tasks of all services, including their history. They must have been read. */
    public List<SwarmTask> allTasks() {
        return tasks.orElseThrow().values().stream().flatMap(List::stream).toList();
    }

    /** Returns how full each subnet is. The swarm must have been read in full. */
    public List<SubnetUsage> subnets() {
        return SubnetUsage.count(networks.orElseThrow(), servicesWithAbandoned(), allTasks());
    }

    public Optional<SwarmService> service(String name) {
        return Optional.ofNullable(servicesByName.get(name));
    }

    /** Returns the tasks of the service with this name, including their history. The tasks must have been read. */
    public List<SwarmTask> tasksOf(String name) {
        return service(name)
                .map(service -> tasks.orElseThrow().getOrDefault(service.id(), List.of()))
                .orElse(List.of());
    }

    public List<SwarmTask> runningTasksOf(String name) {
        return tasksOf(name).stream().filter(SwarmTask::runsAsDesired).toList();
    }

    /**
     * Returns the ID of the node of each task that is starting or running, or empty if the tasks were not read. The first
     * is that of the task which stays when Swarm scales the service down to one.
     */
    public Optional<List<String>> nodesOfTasks(SwarmService service) {
        return tasks.map(_ -> tasksOf(service.name()).stream()
                .filter(task -> LIVE_STATES.contains(task.state()) && !isGivenUp(task))
                .sorted(LAST_REMOVED_FIRST)
                .map(SwarmTask::nodeId)
                .toList());
    }

    /** A node that is down reports nothing, so the tasks that the swarm has taken from it keep their last state. */
    private boolean isGivenUp(SwarmTask task) {
        return task.isUnwanted() && node(task.nodeId()).filter(NodeView::isDown).isPresent();
    }

    /** Returns how many tasks share a slot with another that the swarm still wants. A start-first update adds them. */
    public long surplusTasks(SwarmService service) {
        // A wanted task that has ended is about to be restarted.
        List<String> slots = tasksOf(service.name()).stream()
                .filter(task -> !task.isUnwanted())
                .map(SwarmTask::slot)
                .toList();
        return slots.size() - slots.stream().distinct().count();
    }

    /** Returns the services that may run on a host, and on no other node that accepts tasks, by name. */
    public List<SwarmService> confinedTo(Address host) {
        List<NodeView> others = nodes().stream()
                .filter(node -> !host.equals(hosts.get(node.id())))
                .toList();
        return services().stream()
                .filter(service -> !OneOff.is(service) && mayRunOn(service, host))
                .filter(service -> others.stream().noneMatch(Placement.of(service)::isEligible))
                .sorted(Comparator.comparing(SwarmService::name))
                .toList();
    }

    public boolean mayRunOn(SwarmService service, Address host) {
        return nodeOf(host)
                .filter(node -> Placement.of(service).capacityOf(node) > 0)
                .isPresent();
    }
}
