package io.skep.swarm.node.outage;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.NodeStanding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds each node's {@link Turn}s, from the effects of a plan's steps. A turn has one of three sources:
 *
 * <ul>
 *   <li>the node's own steps, such as the drain and the activation around an engine upgrade;
 *   <li>a step of another resource that starts or restarts the node's engine or machine without a drain;
 *   <li>the join of a new node.
 * </ul>
 */
final class NodeTurns {

    private final StepGraph graph;
    private final PlanContext context;
    private final List<Turn> turns = new ArrayList<>();
    private final Set<Turn> undrained = new HashSet<>();

    NodeTurns(StepGraph graph, PlanContext context) {
        this.graph = graph;
        this.context = context;
        context.addresses(Kinds.NODE).forEach(node -> ownTurn(node).ifPresent(turns::add));
        addTurnsOfOtherResources();
        addJoins();
    }

    List<Turn> of(Turn.Kind kind) {
        return turns.stream().filter(turn -> turn.kind() == kind).toList();
    }

    /** Returns the turns in which a node's engine goes down, also if the node was out of service before. */
    List<Turn> restarts() {
        return turns.stream()
                .filter(turn -> turn.kind() == Turn.Kind.RESTART || isUndrained(turn))
                .toList();
    }

    /** Returns whether a turn restarts an engine under a node that this plan does not drain. */
    boolean isUndrained(Turn turn) {
        return undrained.contains(turn);
    }

    /** Returns whether a command restarts a node that an earlier run has left drained, and then activates it. */
    boolean isResumed(Address node) {
        return isDrainedForRestart(node)
                && context.effects().has(node, Effect.ActivatesNode.class)
                && NodeSpec.desired(context, node).isDrained();
    }

    /** Returns whether a node has a turn that only brings it back. */
    boolean isRecovering(Address node) {
        return isResumed(node)
                || turns.stream()
                        .anyMatch(turn ->
                                turn.kind() == Turn.Kind.RECOVERY && turn.node().equals(node));
    }

    /** Returns the turn that a node's own steps make up. */
    private Optional<Turn> ownTurn(Address node) {
        NodeSteps steps = NodeSteps.of(graph, node);
        if (steps.all().isEmpty()) {
            return Optional.empty();
        }
        Node first = steps.all().getFirst();
        if (context.change(node) instanceof Change.Replace) {
            boolean inService = isMember(node)
                    && !wasLeftDrained(node)
                    && !context.reachability(node.host()).isSilent();
            Turn.Kind kind = inService ? Turn.Kind.REPLACEMENT : Turn.Kind.RECOVERY;
            return Optional.of(new Turn(node, kind, first, steps.backInService()));
        } else if (context.change(node) instanceof Change.Delete) {
            // ManagerTurns orders the removal of a manager.
            return isLeavingWorker(node)
                    ? Optional.of(
                            new Turn(node, Turn.Kind.REMOVAL, first, steps.all().getLast()))
                    : Optional.empty();
        } else if (isDrainedForRestart(node)) {
            // A step that changes the node's role or records it in the state may come long before the restart.
            Node start = steps.first(step -> !changesMembership(step)).orElseThrow();
            return Optional.of(new Turn(node, Turn.Kind.RESTART, start, steps.backInService()));
        } else if (context.effects().has(node, Effect.ReturnsNode.class)) {
            return Optional.of(new Turn(node, Turn.Kind.RECOVERY, first, steps.backInService()));
        }
        return Optional.empty();
    }

    private boolean isLeavingWorker(Address node) {
        return isMember(node)
                && context.effects().has(node, Effect.EndsMembership.class)
                && !context.effects().has(node, Effect.DemotesNode.class);
    }

    /** Adds a turn for each resource that starts or restarts the engine or machine of a node, outside a drain. */
    private void addTurnsOfOtherResources() {
        Set<Address> resourcesWithTurn = new HashSet<>();
        for (Node step : graph.steps()) {
            for (Effect effect : step.effects()) {
                boolean starts = effect instanceof Effect.StartsEngine || effect instanceof Effect.StartsMachine;
                boolean restarts = effect instanceof Effect.EngineDown && !(effect instanceof Effect.StopsMachine);
                if (!starts && !restarts) {
                    continue;
                }
                Address node = effect.subject().node();
                boolean needsTurn = mayBeServing(context, node) && !isInsideDrain(step, node);
                if (needsTurn && resourcesWithTurn.add(step.step().address())) {
                    if (starts) {
                        addStart(node, step);
                    } else {
                        addUndrainedRestart(node, step);
                    }
                }
            }
        }
    }

    private void addStart(Address node, Node start) {
        Node last = graph.steps(start.step().address()).getLast();
        turns.add(new Turn(node, Turn.Kind.RECOVERY, start, last));
    }

    private void addUndrainedRestart(Address node, Node restart) {
        Turn.Kind kind = wasLeftDrained(node) ? Turn.Kind.RECOVERY : Turn.Kind.RESTART;
        Turn turn = new Turn(node, kind, restart, endOfRestart(node, restart));
        turns.add(turn);
        undrained.add(turn);
    }

    /** Returns the last step that is known to wait for a node after a restart. */
    private Node endOfRestart(Address node, Node restart) {
        Stream<Node> waits = graph.steps(node).reversed().stream()
                .filter(step -> step.has(Effect.ReturnsNode.class) || step.has(Effect.UnlocksNode.class));
        return Stream.concat(waits, graph.steps(node.host()).reversed().stream().limit(1))
                .filter(step -> graph.comesAfter(step, restart))
                .findFirst()
                .orElseGet(() -> graph.steps(restart.step().address()).getLast());
    }

    /**
     * A node that joins may restore capacity that a failed replacement has removed, so it counts as a recovery. A brand-new host counts
     * only if the plan also replaces or removes nodes.
     */
    private void addJoins() {
        boolean losesNodes = !of(Turn.Kind.REMOVAL).isEmpty()
                || context.addresses(Kinds.NODE).stream()
                        .anyMatch(node -> context.change(node) instanceof Change.Replace);
        for (Address node : context.desiredAddresses(Kinds.NODE)) {
            boolean isNewHost = context.change(node.host()) instanceof Change.Create && !context.isPending(node.host());
            if (context.change(node) instanceof Change.Create
                    && !context.effects().has(node, Effect.ReturnsNode.class)
                    && (losesNodes || !isNewHost)) {
                NodeSteps steps = NodeSteps.of(graph, node);
                turns.add(new Turn(node, Turn.Kind.RECOVERY, steps.all().getFirst(), steps.backInService()));
            }
        }
    }

    private static boolean changesMembership(Node step) {
        return step.has(Effect.JoinsSwarm.class)
                || step.has(Effect.DemotesNode.class)
                || step.has(Effect.UnlocksNode.class);
    }

    private boolean isDrainedForRestart(Address node) {
        return context.effects()
                .on(node, Effect.DrainsNode.class)
                .contains(new Effect.DrainsNode(node, DrainPurpose.RESTART));
    }

    /** Returns whether a step comes after a drain that begins a turn of the node. */
    private boolean isInsideDrain(Node step, Address node) {
        return graph.steps(node).stream()
                .filter(NodeSteps::drainsForOutage)
                .anyMatch(drain -> graph.comesAfter(step, drain));
    }

    /** Returns whether a node may be running tasks. That includes a node in the state that does not respond. */
    static boolean mayBeServing(PlanContext context, Address node) {
        Observed observed = context.observed(node);
        return observed instanceof Observed.Present
                || (context.isStored(node) && !(observed instanceof Observed.Absent));
    }

    private boolean isMember(Address node) {
        return NodeStanding.of(context, node).isMember() && !(context.change(node.host()) instanceof Change.Create);
    }

    /** Returns whether an interrupted run has drained the node, so that going on takes nothing more out of service. */
    private boolean wasLeftDrained(Address node) {
        return context.isPending(node)
                && context.observed(node) instanceof Observed.Present present
                && NodeSpec.of(present.values()).isDrained();
    }
}
