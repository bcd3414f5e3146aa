package io.skep.swarm.impact;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.spec.ModeMapper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a manager reports about the swarm, including the nodes and services that skep does not manage.
 *
 * @param taskNodes the ID of the node of each task that is starting or running, by service ID; empty if the tasks were
 *     not read
 */
public record SwarmSurvey(
        List<ObjectNode> nodes, List<ObjectNode> services, Optional<Map<String, List<String>>> taskNodes) {
    private static final Set<String> LIVE_STATES =
            Set.of("assigned", "accepted", "preparing", "ready", "starting", "running");
    private static final Set<String> UNFINISHED_UPDATES =
            Set.of("updating", "paused", "rollback_started", "rollback_paused");

    /** Reads the nodes, the services and the tasks. */
    public static SwarmSurvey read(EngineReader manager) throws RemoteException, InterruptedException {
        return withoutTasks(manager).withTasks(manager);
    }

    /** Reads the tasks, whose list is by far the longest, only if a plan needs more than the constraints tell. */
    public static SwarmSurvey readForPlan(EngineReader manager) throws RemoteException, InterruptedException {
        SwarmSurvey survey = withoutTasks(manager);
        // A task can be on a node that its constraints rule out if the node is paused, or if an update is unfinished.
        boolean needsTasks = survey.nodes.stream()
                        .anyMatch(node ->
                                node.at("/Spec/Availability").asString("").equals("pause"))
                || survey.services.stream()
                        .anyMatch(service -> hasUnfinishedUpdate(service)
                                || ModeMapper.isJob(service.path("Spec"))
                                || !LocalVolumes.of(service.path("Spec")).isEmpty());
        return needsTasks ? survey.withTasks(manager) : survey;
    }

    private static SwarmSurvey withoutTasks(EngineReader manager) throws RemoteException, InterruptedException {
        return new SwarmSurvey(
                manager.list(ApiPath.to("/nodes")), manager.list(ApiPath.to("/services")), Optional.empty());
    }

    private SwarmSurvey withTasks(EngineReader manager) throws RemoteException, InterruptedException {
        Map<String, List<String>> byService = new HashMap<>();
        for (ObjectNode task : manager.list(ApiPath.to("/tasks"))) {
            if (LIVE_STATES.contains(task.at("/Status/State").asString(""))) {
                byService
                        .computeIfAbsent(task.path("ServiceID").asString(""), _ -> new ArrayList<>())
                        .add(task.path("NodeID").asString(""));
            }
        }
        return new SwarmSurvey(nodes, services, Optional.of(byService));
    }

    /** Returns the ID of the node of each of a service's tasks, or empty if the tasks were not read. */
    Optional<List<String>> nodesOfTasks(JsonNode service) {
        return taskNodes.map(
                byService -> byService.getOrDefault(service.path("ID").asString(""), List.of()));
    }

    /** Returns whether some tasks may have an earlier spec, which the next update of any kind replaces. */
    static boolean hasUnfinishedUpdate(JsonNode service) {
        return UNFINISHED_UPDATES.contains(service.at("/UpdateStatus/State").asString(""));
    }
}
