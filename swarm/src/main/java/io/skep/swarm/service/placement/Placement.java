package io.skep.swarm.service.placement;

import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.PortConfig;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.image.Platform;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The rules that limit where the swarm's scheduler may place a service's tasks. This is skep's one model of placement:
 * plans, drains and the simulated swarm all ask it. Has no side effects.
 *
 * <p>What is not known about a node never rules it out. Generic resources, plugins and cluster volumes are not modeled,
 * so the swarm may have fewer choices than this class reports, but never more. Source: SwarmKit's
 * manager/scheduler/filter.go.
 *
 * @param constraints the constraints that a node must satisfy
 * @param platforms the platforms that the image supports, or an empty list for any platform
 * @param maxPerNode the maximum number of tasks per node, or 0 for no limit
 * @param claim what each task holds on its node
 */
public record Placement(List<Constraint> constraints, List<Platform> platforms, long maxPerNode, TaskClaim claim) {
    public Placement {
        constraints = List.copyOf(constraints);
        platforms = List.copyOf(platforms);
    }

    /** Why the scheduler passes over a node, in the order in which it checks. */
    public enum Obstacle {
        UNAVAILABLE("%s not available for new tasks"),
        RESOURCES("insufficient resources on %s"),
        CONSTRAINTS("scheduling constraints not satisfied on %s"),
        PLATFORM("unsupported platform on %s"),
        HOST_PORT("host-mode port already in use on %s"),
        MAX_PER_NODE("max replicas per node limit exceed");

        private final String message;

        Obstacle(String message) {
            this.message = message;
        }

        /** Returns the scheduler's own words for this obstacle on so many nodes. */
        public String explain(long nodes) {
            return message.replace("%s", Wording.count(nodes, "node"));
        }
    }

    public static Placement of(SwarmService service) {
        return of(service.template(), service.ports());
    }

    public static Placement of(TaskTemplate template, List<PortConfig> ports) {
        return new Placement(
                parse(template.constraints()),
                template.platforms().map(Platform::of).toList(),
                template.maxPerNode(),
                TaskClaim.of(template, ports));
    }

    /** Reads the placement from a service's attributes. Those that are known only after the apply restrict nothing. */
    public static Placement of(Entries service) {
        return of(ServiceSpec.of(service));
    }

    public static Placement of(ServiceSpec service) {
        return new Placement(
                parse(service.constraints()),
                !service.platforms().isComplete()
                        ? List.of()
                        : service.platforms().known().stream()
                                .map(Platform::parse)
                                .toList(),
                service.maxPerNode().known().orElse(0L),
                TaskClaim.of(service));
    }

    private static List<Constraint> parse(List<String> constraints) {
        return constraints.stream()
                .flatMap(text -> Constraint.parse(text).stream())
                .toList();
    }

    /** Returns whether a node is ready and active, and so accepts tasks. */
    public static boolean isSchedulable(NodeView node) {
        return node.isReady() && node.isActive();
    }

    /** Returns a copy with only the constraints that pass the test. */
    public Placement retaining(Predicate<Constraint> test) {
        return new Placement(constraints.stream().filter(test).toList(), platforms, maxPerNode, claim);
    }

    /** Returns whether a node accepts tasks and has the attributes and the platform that the service asks for. */
    public boolean isEligible(NodeView node) {
        return isSchedulable(node) && satisfiesConstraints(node) && supportsPlatform(node);
    }

    /**
     * Returns whether a node may satisfy the constraints, even if it is down or paused. This is the only placement rule
     * that a task must meet to stay on its node once it runs.
     */
    public boolean satisfiesConstraints(NodeView node) {
        return constraints.stream().allMatch(constraint -> constraint.mayMatch(node));
    }

    /** Returns how many of the service's tasks a node could run if it accepted tasks and ran no others. */
    public long capacityOf(NodeView node) {
        return satisfiesConstraints(node) && supportsPlatform(node)
                ? Math.min(claim.timesOn(node), maxPerNode == 0 ? Integer.MAX_VALUE : maxPerNode)
                : 0;
    }

    /** Returns the maximum number of the service's tasks that these nodes can run. */
    public long maxTasks(List<NodeView> nodes) {
        return nodes.stream()
                .filter(Placement::isSchedulable)
                .mapToLong(this::capacityOf)
                .sum();
    }

    /**
     * Returns why a node cannot take one more task of the service, or empty if it can.
     *
     * @param held what the tasks on the node hold
     * @param ownTasks how many of those tasks belong to this service
     */
    public Optional<Obstacle> obstacleOn(NodeView node, TaskClaim held, long ownTasks) {
        if (!isSchedulable(node)) {
            return Optional.of(Obstacle.UNAVAILABLE);
        } else if (!claim.fitsBeside(held, node)) {
            return Optional.of(Obstacle.RESOURCES);
        } else if (!satisfiesConstraints(node)) {
            return Optional.of(Obstacle.CONSTRAINTS);
        } else if (!supportsPlatform(node)) {
            return Optional.of(Obstacle.PLATFORM);
        } else if (claim.sharesPortWith(held)) {
            return Optional.of(Obstacle.HOST_PORT);
        }
        return maxPerNode > 0 && ownTasks >= maxPerNode ? Optional.of(Obstacle.MAX_PER_NODE) : Optional.empty();
    }

    /**
     * Returns the restrictions as a suffix for messages, such as {@code  (node.role==worker)}, or an empty string if
     * there are none.
     */
    public String describe() {
        List<String> restrictions =
                new ArrayList<>(constraints.stream().map(Constraint::toString).toList());
        if (!platforms.isEmpty()) {
            restrictions.add(
                    platforms.stream().map(Platform::toString).distinct().collect(Collectors.joining(" or ")));
        }
        if (maxPerNode > 0) {
            restrictions.add("at most " + maxPerNode + " per node");
        }
        claim.hostPorts().stream().sorted().forEach(port -> restrictions.add("host-mode port " + port));
        if (claim.reserves()) {
            restrictions.add("reserved CPU or memory");
        }
        return restrictions.isEmpty() ? "" : " (" + String.join(", ", restrictions) + ")";
    }

    /** Returns whether both the platforms and the constraints on {@code node.platform} admit a node. */
    public boolean allowsPlatformOf(NodeView node) {
        Placement byPlatform = retaining(
                constraint -> constraint.key().toLowerCase(Locale.ROOT).startsWith("node.platform."));
        return supportsPlatform(node) && byPlatform.satisfiesConstraints(node);
    }

    private boolean supportsPlatform(NodeView node) {
        if (platforms.isEmpty()) {
            return true;
        }
        Platform nodePlatform = Platform.of(node.platform());
        return !nodePlatform.isKnown()
                || platforms.stream().anyMatch(platform -> !platform.isKnown() || platform.equals(nodePlatform));
    }
}
