package io.skep.swarm.impact;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.swarm.document.SwarmService;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.SwarmSurvey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The tasks that run on one node right now, and so stop with its engine.
 *
 * @param services the services that have tasks there, by name
 */
public record NodeWorkload(List<Share> services) {
    /** Orders nodes by the harm of stopping them: first to data, then to whole services, then to single tasks. */
    public static final Comparator<NodeWorkload> LEAST_HARM_FIRST = Comparator.comparingLong(
                    (NodeWorkload node) -> node.services.stream()
                            .filter(share -> !share.leftBehind().isEmpty())
                            .count())
            .thenComparingLong(
                    node -> node.services.stream().filter(Share::isWholeService).count())
            .thenComparingLong(
                    node -> node.services.stream().mapToLong(Share::tasks).sum());

    /**
     * One service's tasks on the node.
     *
     * @param total the number of its tasks on all nodes
     * @param leftBehind the data that a task is parted from if the swarm starts it again on another node
     */
    public record Share(String name, long tasks, long total, LocalVolumes leftBehind) {
        boolean isWholeService() {
            return tasks == total;
        }

        private String describe() {
            return name + " ("
                    + (!isWholeService()
                            ? tasks + " of " + total + " tasks"
                            : (total == 1 ? "its only task" : "all " + total + " tasks") + ", so it is down meanwhile")
                    + ")";
        }
    }

    public NodeWorkload {
        services = List.copyOf(services);
    }

    /** Finds the workload of a node in a survey that has read the tasks. */
    public static NodeWorkload of(SwarmSurvey survey, String nodeId) {
        List<Share> shares = new ArrayList<>();
        for (SwarmService service : survey.services()) {

            List<String> taskNodes = survey.nodesOfTasks(service).orElseThrow();
            long tasks = Collections.frequency(taskNodes, nodeId);
            if (tasks > 0) {
                boolean mayMove = !service.mode().isGlobal()
                        && Placement.of(service)
                                        .maxTasks(survey.nodes().stream()
                                                .filter(node -> !node.id().equals(nodeId))
                                                .toList())
                                > 0;
                shares.add(new Share(
                        service.name(),
                        tasks,
                        taskNodes.size(),
                        mayMove ? LocalVolumes.of(service) : new LocalVolumes(List.of())));
            }
        }
        shares.sort(Comparator.comparing(Share::name));
        return new NodeWorkload(shares);
    }

    /** Returns the lines that tell the user which tasks stop with the engine on this host. */
    public String describe(String host) {
        return services.isEmpty()
                ? "The engine on " + host + " stops for a few seconds. It runs no tasks."
                : "The engine on " + host
                        + " stops for a few seconds. These tasks stop with it, and may start again on another node:"
                        + services.stream()
                                .map(share -> "\n  " + share.describe())
                                .collect(Collectors.joining());
    }

    /** Returns a warning for each service that may be parted from its data. */
    public List<Diagnostic> warnings(String host) {
        return services.stream()
                .filter(share -> !share.leftBehind().isEmpty())
                .map(share -> share.leftBehind()
                        .leftBehindWarning("The service " + share.name(), "The engine on " + host + " stops."))
                .toList();
    }
}
