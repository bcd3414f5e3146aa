package io.skep.swarm.health;

import io.skep.plans.text.Wording;
import io.skep.swarm.service.placement.Placement.Obstacle;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what the scheduler's error of a pending task means for the task's service. */
public final class SchedulerText {
    private static final Pattern NO_NODE = Pattern.compile("no suitable node \\((.+)\\)");
    private static final Pattern COUNT = Pattern.compile("\\d{1,9}");

    private SchedulerText() {}

    /** Returns clauses about the service. A reason that skep does not know stays as the engine wrote it. */
    public static String explain(String error) {
        Matcher noNode = NO_NODE.matcher(error);
        // The task of a global service has its node already, so its error is the bare reason.
        String reasons = noNode.matches() ? noNode.group(1) : error;
        return Stream.of(reasons.split("; ", -1))
                .map(reason -> meaningOf(reason).orElse(reason))
                .collect(Collectors.joining("; "));
    }

    private static Optional<String> meaningOf(String reason) {
        Matcher count = COUNT.matcher(reason);
        long nodes = count.find() ? Long.parseLong(count.group()) : 0;
        return Stream.of(Obstacle.values())
                .filter(obstacle -> obstacle.explain(nodes).equals(reason))
                .findFirst()
                .map(obstacle -> meaningOf(obstacle, nodes));
    }

    private static String meaningOf(Obstacle obstacle, long count) {
        String nodes = Wording.count(count, "node");
        return switch (obstacle) {
            case UNAVAILABLE -> nodes + (count == 1 ? " is" : " are") + " down, drained or paused";
            case RESOURCES -> "the memory, CPUs or devices that it reserves are not free on " + nodes;
            case CONSTRAINTS -> "its constraints or volumes rule out " + nodes;
            case PLATFORM -> "its image is not built for the platform of " + nodes;
            case HOST_PORT -> "a port that it publishes in host mode is taken on " + nodes;
            case MAX_PER_NODE -> "it has its maximum of replicas on each node that could run it";
        };
    }
}
