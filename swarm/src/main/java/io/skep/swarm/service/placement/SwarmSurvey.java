package io.skep.swarm.service.placement;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.OneOff;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a manager reports about the swarm, including the nodes and services that skep does not manage.
 *
 * @param taskNodes the ID of the node of each task that is starting or running, by service ID; empty if the tasks were
 *     not read. The first is that of the task which stays when Swarm scales the service down to one.
 * @param surplusTasks how many tasks share a slot with another that the swarm still wants, by service ID. A start-first
 *     update adds them.
 */
public record SwarmSurvey(
        List<NodeView> nodes,
        List<SwarmService> services,
        Optional<Map<String, List<String>>> taskNodes,
        Map<String, Long> surplusTasks) {
    private static final Set<String> LIVE_STATES =
            Set.of("assigned", "accepted", "preparing", "ready", "starting", "running");

    /** Reads the nodes, the services and the tasks. */
    public static SwarmSurvey read(EngineReader manager, Instant now) throws RemoteException, InterruptedException {
        return withoutTasks(manager, now).withTasks(manager);
    }

    /** Reads the tasks, whose list is by far the longest, only if a plan needs more than the constraints tell. */
    public static SwarmSurvey readForPlan(EngineReader manager, Instant now)
            throws RemoteException, InterruptedException {
        SwarmSurvey survey = withoutTasks(manager, now);
        // A task can be on a node that its constraints rule out if the node is paused, or if an update is unfinished.
        boolean needsTasks =
                survey.nodes.stream().anyMatch(node -> node.availability().equals("pause"))
                        || survey.services.stream()
                                .anyMatch(service -> service.hasUnfinishedUpdate()
                                        || service.mode().isJob()
                                        || !LocalVolumes.of(service).isEmpty());
        return needsTasks ? survey.withTasks(manager) : survey;
    }

    /** A one-off command that still has its skep counts as a service, so that an impact names it. */
    private static SwarmSurvey withoutTasks(EngineReader manager, Instant now)
            throws RemoteException, InterruptedException {
        List<NodeView> nodes = manager.nodes();
        List<SwarmService> services = SwarmService.listWithOneOffs(manager).stream()
                .filter(service -> !OneOff.is(service) || !new OneOff(service).isAbandoned(now))
                .toList();
        return new SwarmSurvey(nodes, services, Optional.empty(), Map.of());
    }

    private SwarmSurvey withTasks(EngineReader manager) throws RemoteException, InterruptedException {
        Map<String, List<String>> byService = new HashMap<>();
        Map<String, Long> surplus = new HashMap<>();
        Set<String> slots = new HashSet<>();
        Comparator<SwarmTask> lastRemovedFirst = Comparator.comparing((SwarmTask task) -> !task.runsAsDesired())
                .thenComparingLong(SwarmTask::slotNumber)
                .thenComparing(SwarmTask::nodeId);
        for (SwarmTask task :
                SwarmTask.list(manager).stream().sorted(lastRemovedFirst).toList()) {
            // A wanted task that has ended is about to be restarted.
            if (!task.isUnwanted() && !slots.add(task.serviceId() + "." + task.slot())) {
                surplus.merge(task.serviceId(), 1L, Long::sum);
            }
            if (LIVE_STATES.contains(task.state()) && !isGivenUp(task)) {
                byService
                        .computeIfAbsent(task.serviceId(), _ -> new ArrayList<>())
                        .add(task.nodeId());
            }
        }
        return new SwarmSurvey(nodes, services, Optional.of(byService), surplus);
    }

    /** A node that is down reports nothing, so the tasks that the swarm has taken from it keep their last state. */
    private boolean isGivenUp(SwarmTask task) {
        return task.isUnwanted()
                && nodes.stream().anyMatch(node -> node.isDown() && node.id().equals(task.nodeId()));
    }

    /** Returns the ID of the node of each of a service's tasks, or empty if the tasks were not read. */
    public Optional<List<String>> nodesOfTasks(SwarmService service) {
        return taskNodes.map(byService -> byService.getOrDefault(service.id(), List.of()));
    }
}
