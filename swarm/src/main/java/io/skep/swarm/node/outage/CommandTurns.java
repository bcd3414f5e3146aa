package io.skep.swarm.node.outage;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.NodeSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * Finds the turns that only a command has: a host that is drained or powered off and stays so, and the reboot of a host outside
 * the swarm. Such a turn consists of all steps of the host, its engine and its node.
 */
final class CommandTurns {
    private final StepGraph graph;
    private final PlanContext context;

    CommandTurns(StepGraph graph, PlanContext context) {
        this.graph = graph;
        this.context = context;
    }

    List<Turn> rebootsOutsideSwarm() {
        return turns(
                context.effects().subjects(Effect.RestartsMachine.class).stream()
                        .filter(host -> !isNode(host)),
                Turn.Kind.RESTART);
    }

    /** Returns the shutdowns, with what the others may need last: workers, managers, other hosts, and then jump hosts. */
    List<Turn> shutdowns() {
        SortedSet<Address> hosts = context.effects().subjects(Effect.StopsMachine.class);
        drained(context, DrainPurpose.AVAILABILITY).forEach(node -> hosts.add(node.host()));
        Set<Address> jumpHosts = hosts.isEmpty() ? Set.of() : JumpHostTurn.jumpHosts(context);
        Comparator<Address> neededLast = Comparator.<Address, Boolean>comparing(jumpHosts::contains)
                .thenComparing(host -> !isNode(host))
                .thenComparing(host -> NodeSpec.desired(context, host.node()).isManager());
        return turns(hosts.stream().sorted(neededLast), Turn.Kind.SHUTDOWN);
    }

    /** Returns the nodes that a plan drains for a purpose. */
    static List<Address> drained(PlanContext context, DrainPurpose purpose) {
        return context.effects().subjects(Effect.DrainsNode.class).stream()
                .filter(node -> context.effects()
                        .on(node, Effect.DrainsNode.class)
                        .contains(new Effect.DrainsNode(node, purpose)))
                .toList();
    }

    private List<Turn> turns(Stream<Address> hosts, Turn.Kind kind) {
        return context.isCommand() ? hosts.map(host -> turn(host, kind)).toList() : List.of();
    }

    private Turn turn(Address host, Turn.Kind kind) {
        Set<Address> parts = Set.of(host, host.engine(), host.node());
        List<Node> steps = graph.steps().stream()
                .filter(step -> parts.contains(step.step().address()))
                .toList();
        return new Turn(host.node(), kind, steps.getFirst(), steps.getLast());
    }

    private boolean isNode(Address host) {
        return NodeTurns.mayBeServing(context, host.node());
    }
}
