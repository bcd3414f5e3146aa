package io.skep.swarm.usage;

import io.skep.plans.apply.Pace;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.placement.SwarmSnapshot;
import io.skep.swarm.service.task.TaskFilter;
import io.skep.swarm.service.task.TaskInfo;
import io.skep.swarm.service.task.TaskListing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Measures nodes and their tasks. The managers know nothing of that, so it asks each node's own engine. */
public final class UsageReader {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int REQUESTS_PER_HOST = 4;
    private static final double NANO_CPUS = 1e9;

    private final ReadContext context;
    private final Pace clock;
    private final Map<String, SwarmTask> tasksById;
    private final Map<String, Address> nodesById;

    private UsageReader(ReadContext context, Pace clock, List<SwarmTask> tasks) {
        this.context = context;
        this.clock = clock;
        this.tasksById = tasks.stream().collect(Collectors.toMap(SwarmTask::id, task -> task));
        this.nodesById = NodeOutputs.nodesById(context);
    }

    /**
     * Measures for a second.
     *
     * @param selection names of services, stacks and hosts, or none for the whole swarm
     */
    public static SwarmUsage read(ReadContext context, Pace clock, EngineReader manager, List<String> selection)
            throws RemoteException, InterruptedException {
        SwarmSnapshot swarm = SwarmSnapshot.read(context, manager).withTasks(manager);
        List<SwarmTask> running =
                swarm.allTasks().stream().filter(SwarmTask::isRunning).toList();
        TaskListing listing = TaskListing.of(swarm.withTasks(running));
        TaskFilter filter = TaskFilter.parse(listing, context, selection);
        UsageReader reader = new UsageReader(context, clock, running);
        Map<String, List<TaskInfo>> byNode = filter.apply(listing.tasks()).stream()
                .filter(task -> !task.containerId().isEmpty())
                .collect(Collectors.groupingBy(task -> reader.taskOf(task).nodeId()));
        List<NodeView> nodes = swarm.nodes().stream()
                .filter(node -> byNode.containsKey(node.id())
                        || selection.isEmpty()
                        || reader.hostOf(node)
                                .filter(host -> filter.hosts().contains(host))
                                .isPresent())
                .toList();
        return new SwarmUsage(
                FanOut.map(nodes, node -> reader.measure(node, byNode.getOrDefault(node.id(), List.of()))).stream()
                        .sorted(Comparator.comparing(SwarmUsage.Node::name))
                        .toList());
    }

    private SwarmTask taskOf(TaskInfo task) {
        return Optional.ofNullable(tasksById.get(task.id())).orElseThrow();
    }

    private Optional<Address> hostOf(NodeView node) {
        return Optional.ofNullable(nodesById.get(node.id())).map(Address::host);
    }

    private SwarmUsage.Node measure(NodeView node, List<TaskInfo> tasks) throws InterruptedException {
        Optional<Address> host = hostOf(node);
        if (host.isEmpty()) {
            return unmeasured(node.displayName(), "skep does not manage its host", tasks);
        } else if (node.isDown()) {
            // Such tasks keep their last state, although the swarm has given up on them.
            return unmeasured(host.get().label(), "its node is down", List.of());
        }
        try {
            return measure(host.get(), tasks);
        } catch (RemoteException e) {
            return unmeasured(host.get().label(), FailureMessage.of(e), tasks);
        }
    }

    private static SwarmUsage.Node unmeasured(String name, String error, List<TaskInfo> tasks) {
        return new SwarmUsage.Node(
                name,
                Optional.empty(),
                error,
                tasks.stream()
                        .map(task -> new SwarmUsage.Task(task, Optional.empty()))
                        .toList());
    }

    private SwarmUsage.Node measure(Address host, List<TaskInfo> tasks) throws RemoteException, InterruptedException {
        ReadOnlyConnection connection = context.connectReadOnly(host);
        EngineReader engine = HostEngines.reader(context, host);
        List<Optional<ContainerSample>> before = sample(engine, tasks);
        Optional<HostSample> hostBefore = HostSample.read(connection);
        clock.pause(INTERVAL);
        Optional<Usage> hostUsage = hostBefore.isPresent() ? hostBefore.get().usageSince(connection) : Optional.empty();
        List<Optional<ContainerSample>> after = sample(engine, tasks);
        List<SwarmUsage.Task> measured = new ArrayList<>();
        for (int i = 0; i < tasks.size(); i++) {
            measured.add(new SwarmUsage.Task(tasks.get(i), usageOf(tasks.get(i), before.get(i), after.get(i))));
        }
        return new SwarmUsage.Node(host.label(), hostUsage, hostUsage.isEmpty() ? "it has no /proc" : "", measured);
    }

    private static List<Optional<ContainerSample>> sample(EngineReader engine, List<TaskInfo> tasks)
            throws RemoteException, InterruptedException {
        return FanOut.map(tasks, REQUESTS_PER_HOST, task -> ContainerSample.read(engine, task.containerId()));
    }

    private Optional<Usage> usageOf(TaskInfo task, Optional<ContainerSample> before, Optional<ContainerSample> after) {
        TaskTemplate template = taskOf(task).template();
        return before.flatMap(first -> after.map(last -> new Usage(
                last.cpusSince(first), template.cpuLimit() / NANO_CPUS, last.memory(), template.memoryLimit())));
    }
}
