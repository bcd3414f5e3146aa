package io.skep.swarm.outage;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.ObservedNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds, from the effects of a plan's steps, when each node is out of service. */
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

    /** Returns whether a node has a turn that only brings it back. */
    boolean isRecovering(Address node) {
        return turns.stream()
                .anyMatch(
                        turn -> turn.kind() == Turn.Kind.RECOVERY && turn.node().equals(node));
    }

    /** Returns the turn that a node's own steps make up. */
    private Optional<Turn> ownTurn(Address node) {
        List<Node> steps = graph.steps(node);
        if (steps.isEmpty()) {
            return Optional.empty();
        } else if (context.change(node) instanceof Change.Replace) {
            Turn.Kind kind = isMember(node) && !wasLeftDrained(node) ? Turn.Kind.REPLACEMENT : Turn.Kind.RECOVERY;
            return Optional.of(new Turn(node, kind, steps.getFirst(), arrival(steps)));
        } else if (context.change(node) instanceof Change.Delete) {
            boolean losesWorker = isMember(node)
                    && context.effects().has(node, Effect.EndsMembership.class)
                    && !context.effects().has(node, Effect.DemotesNode.class);
            return Optional.of(new Turn(node, Turn.Kind.REMOVAL, steps.getFirst(), steps.getLast()))
                    .filter(_ -> losesWorker);
        } else if (isDrainedForRestart(node)) {
            // A change of role, or an entry in the state, may come long before the restart.
            Node first = steps.stream()
                    .filter(step -> !changesMembership(step))
                    .findFirst()
                    .orElseThrow();
            return Optional.of(new Turn(node, Turn.Kind.RESTART, first, arrival(steps)));
        }
        return Optional.of(new Turn(node, Turn.Kind.RECOVERY, steps.getFirst(), arrival(steps)))
                .filter(_ -> context.effects().has(node, Effect.ReturnsNode.class));
    }

    /** Adds a turn for each resource that starts or restarts the engine or machine of a node, outside a drain. */
    private void addTurnsOfOtherResources() {
        Set<Address> resources = new HashSet<>();
        for (Node step : graph.steps()) {
            for (Effect effect : step.effects()) {
                boolean starts = effect instanceof Effect.StartsEngine || effect instanceof Effect.StartsMachine;
                if ((starts || effect instanceof Effect.EngineDown)
                        && mayBeServing(context, effect.subject().node())
                        && !isInsideDrain(step, effect.subject().node())
                        && resources.add(step.step().address())) {
                    addTurn(effect.subject().node(), step, starts);
                }
            }
        }
    }

    private void addTurn(Address node, Node step, boolean starts) {
        if (starts) {
            turns.add(new Turn(
                    node,
                    Turn.Kind.RECOVERY,
                    step,
                    graph.steps(step.step().address()).getLast()));
            return;
        }
        Turn turn = new Turn(
                node, wasLeftDrained(node) ? Turn.Kind.RECOVERY : Turn.Kind.RESTART, step, endOfRestart(node, step));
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
                List<Node> steps = graph.steps(node);
                turns.add(new Turn(node, Turn.Kind.RECOVERY, steps.getFirst(), arrival(steps)));
            }
        }
    }

    /** Returns the step after which a node that joins or returns is in service. */
    static Node arrival(List<Node> steps) {
        return steps.reversed().stream()
                .filter(step -> step.has(Effect.ReturnsNode.class) || step.has(Effect.UpdatesNode.class))
                .findFirst()
                .orElse(steps.getLast());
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

    /** A node that the topology keeps drained has no turn for that, so its restart needs one. */
    private boolean isInsideDrain(Node step, Address node) {
        return graph.steps(node).stream()
                .filter(own -> own.effects().stream()
                        .anyMatch(effect -> effect instanceof Effect.DrainsNode drain
                                && drain.purpose() != DrainPurpose.AVAILABILITY))
                .anyMatch(drain -> graph.comesAfter(step, drain));
    }

    /** Returns whether a host is a node. One that does not respond may still run tasks. */
    static boolean mayBeServing(PlanContext context, Address node) {
        Observed observed = context.observed(node);
        return observed instanceof Observed.Present
                || (context.isStored(node) && !(observed instanceof Observed.Absent));
    }

    private boolean isMember(Address node) {
        return context.observed(node) instanceof Observed.Present present
                && ObservedNode.of(present.values()).joined()
                && !(context.change(node.host()) instanceof Change.Create);
    }

    /** Returns whether an interrupted run has drained the node, so that going on takes nothing more out of service. */
    private boolean wasLeftDrained(Address node) {
        return context.isPending(node)
                && context.observed(node) instanceof Observed.Present present
                && NodeSpec.of(present.values()).isDrained();
    }
}
