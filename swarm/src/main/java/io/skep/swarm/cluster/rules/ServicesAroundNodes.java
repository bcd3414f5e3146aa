package io.skep.swarm.cluster.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.image.ArchiveLoads;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.cluster.DissolveSwarm;
import io.skep.swarm.image.build.ImageType;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.UpdateService;
import io.skep.swarm.service.rules.Ordering;
import io.skep.swarm.service.rules.Ordering.StepRange;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Orders services, networks, secrets and configs around the nodes that join and leave the swarm:
 *
 * <ul>
 *   <li>New nodes join before anything is created or updated, so that new tasks can spread over them.
 *   <li>A leaving node is drained before a service gets an image that only the remaining nodes receive.
 *   <li>Services are removed before nodes leave, so that their tasks are not rescheduled needlessly.
 *   <li>If the whole swarm is destroyed, workers leave before managers.
 * </ul>
 *
 * <p>For example, a plan adds the worker w3 and the service {@code new}, and removes the worker w1 and the service
 * {@code old}. Then w3 joins before {@code new} is created, and {@code old} is removed before w1 is drained.
 *
 * <p>All of this is only preferred: a service needs a quorum and a node that can run it, not every node.
 */
public final class ServicesAroundNodes implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.SWARM;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        drainBeforeLocalRollouts(graph, context);
        joinBeforeRollouts(graph, context);
        if (TeardownOrder.isAbandoned(graph, context)) {
            return List.of();
        }
        Set<Address> leaving = Ordering.leavingNodes(graph);
        List<StepRange> departures = Ordering.removals(graph, leaving::contains);
        removeBeforeDepartures(graph, context, departures);
        orderDissolution(graph, context, departures);
        if (!NodeType.hasDesiredManager(context)) {
            removeWorkersBeforeManagers(graph, departures);
        }
        return List.of();
    }

    private static void removeWorkersBeforeManagers(StepGraph graph, List<StepRange> departures) {
        Set<Address> managers = Ordering.nodesWith(graph, Effect.DemotesNode.class);
        List<Node> demotions = Ordering.removals(graph, managers::contains).stream()
                .map(StepRange::first)
                .toList();
        departures.stream()
                .filter(departure -> !managers.contains(departure.address()))
                .forEach(worker -> graph.preferAll(demotions, worker.last()));
    }

    /** A node that leaves gets no built or preloaded image and cannot pull it, so it would reject the tasks and fail the rollout. */
    private static void drainBeforeLocalRollouts(StepGraph graph, PlanContext context) {
        List<Node> rollouts = graph.steps().stream()
                .filter(node -> rollsOutLocalImage(node.step(), context))
                .toList();
        graph.steps().stream().filter(Node::drainsForDeparture).forEach(drain -> graph.preferAll(rollouts, drain));
    }

    /**
     * Services and networks wait until all nodes have joined and have their labels. Secrets and configs wait too: until a node is in the
     * state, a later run may dissolve the swarm as abandoned.
     */
    private static void joinBeforeRollouts(StepGraph graph, PlanContext context) {
        List<Node> rollouts = Stream.of(Kinds.SERVICE, Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG)
                .flatMap(kind -> context.addresses(kind).stream())
                .filter(object -> context.change(object).builds())
                .flatMap(object -> stepsAfterRemoval(graph, context, object).stream())
                .toList();
        if (!rollouts.isEmpty()) {
            Ordering.additions(graph, _ -> true).forEach(addition -> graph.preferAll(rollouts, addition.last()));
        }
    }

    /** Returns an object's steps, or for a replacement those that follow the removal of the old object. */
    private static List<Node> stepsAfterRemoval(StepGraph graph, PlanContext context, Address object) {
        return graph.steps(object).reversed().stream()
                .takeWhile(step -> !Ordering.removesFromSwarm(graph, context, step))
                .toList();
    }

    /**
     * Removes services and other objects before nodes leave.
     *
     * <p>The exception is a departure that something new waits for, such as the first half of a node's replacement. It
     * does not wait for a removal that could be left to the end of the apply. It still waits for a provider's resources
     * that go before that removal: a role in a database must be destroyed while the database's service runs.
     */
    private static void removeBeforeDepartures(StepGraph graph, PlanContext context, List<StepRange> departures) {
        List<Node> building = graph.steps().stream()
                .filter(node -> context.change(node.step().address()).builds())
                .toList();
        Predicate<Node> isNeededEarly = graph.awaitedBy(building);
        List<Node> starts = departures.stream().map(StepRange::first).toList();
        List<Node> earlyDepartures = starts.stream().filter(isNeededEarly).toList();
        List<Node> lateDepartures =
                starts.stream().filter(isNeededEarly.negate()).toList();
        for (Node removal : graph.steps()) {
            if (!Ordering.removesFromSwarm(graph, context, removal)) {
                continue;
            }
            graph.preferAll(lateDepartures, removal);
            if (isNeededEarly.test(removal)) {
                graph.preferAll(earlyDepartures, removal);
            } else {
                providerLossesBefore(graph, removal).forEach(loss -> graph.preferAll(earlyDepartures, loss));
            }
        }
    }

    private static List<Node> providerLossesBefore(StepGraph graph, Node removal) {
        return graph.predecessors(removal).stream()
                .filter(earlier -> earlier.isLoss()
                        && Kinds.isProviderResource(earlier.step().address().kind()))
                .toList();
    }

    /** Dissolves the swarm after everything in it is removed, but before the hosts and their engines are destroyed. */
    private static void orderDissolution(StepGraph graph, PlanContext context, List<StepRange> nodes) {
        for (Node dissolve : graph.steps(Cluster.ADDRESS)) {
            if (!(dissolve.step() instanceof DissolveSwarm)) {
                continue;
            }
            nodes.forEach(removal -> graph.prefer(dissolve, removal.last()));
            List<Node> hostDeletions = new ArrayList<>();
            for (Node other : graph.steps()) {
                Step step = other.step();
                boolean isHostOrEngine =
                        step.address().is(Kinds.HOST) || step.address().is(Kinds.ENGINE);
                if (Ordering.removesFromSwarm(graph, context, other)) {
                    graph.prefer(dissolve, other);
                } else if (isHostOrEngine && context.change(step.address()) instanceof Change.Delete) {
                    hostDeletions.add(other);
                }
            }
            graph.preferAll(hostDeletions, dissolve);
        }
    }

    private static boolean rollsOutLocalImage(Step step, PlanContext context) {
        return switch (step) {
            case CreateService create -> hasLocalImage(create.spec()) || mayGetArchivedImage(create.address(), context);
            case UpdateService update ->
                hasLocalImage(context.spec(update.address()).orElse(update.spec()))
                        || mayGetArchivedImage(update.address(), context);
            default -> false;
        };
    }

    private static boolean mayGetArchivedImage(Address service, PlanContext context) {
        return ArchiveLoads.mayBeNeededBy(context.change(service))
                && context.desiredAddresses(Kinds.ENGINE).stream()
                        .flatMap(engine -> context.spec(engine).stream())
                        .anyMatch(ArchiveLoads::areDeclaredIn);
    }

    private static boolean hasLocalImage(Entries service) {
        return ImageType.isUsedBy(service)
                || ServiceSpec.of(service).resolveImage().mayBe(ImagePolicy.NEVER);
    }
}
