package io.skep.swarm.node.outage;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.HostRoute;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of an apply during which a jump host is replaced or restarted, so that skep cannot reach the hosts behind
 * it.
 *
 * <p>For example, a plan replaces the jump host {@code bastion} and upgrades the workers behind it. The bastion is
 * replaced first, and the first worker is drained only when the bastion is back.
 *
 * @param starts the steps that may take the jump host down
 * @param end the step after which the jump host is back
 */
record JumpHostTurn(Address host, List<Node> starts, Node end) {

    private static final int MAX_LISTED = 3;

    /** Returns a turn for each jump host that the plan replaces, restarts or starts. */
    static List<JumpHostTurn> in(StepGraph graph, PlanContext context) {
        return jumpHosts(context).stream()
                .filter(host -> context.change(host) instanceof Change.Replace || isBooted(graph, host))
                .map(host -> of(graph, context, host))
                .toList();
    }

    static SortedSet<Address> jumpHosts(PlanContext context) {
        return context.addresses(Kinds.HOST).stream()
                .flatMap(host -> HostRoute.of(context, host).jumpHost().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isBooted(StepGraph graph, Address host) {
        return graph.steps(host).stream()
                .anyMatch(step -> step.has(Effect.RestartsMachine.class) || step.has(Effect.StartsMachine.class));
    }

    private static JumpHostTurn of(StepGraph graph, PlanContext context, Address host) {
        Stream<Address> machine = Optional.ofNullable(context.providedMachines().get(host)).stream()
                .flatMap(provided -> provided.resources().stream());
        List<Node> starts = Stream.concat(Stream.of(host), machine)
                .flatMap(resource -> graph.steps(resource).stream().limit(1))
                .toList();
        return new JumpHostTurn(host, starts, graph.steps(host).getLast());
    }

    /** Makes the other nodes wait with their turns until the jump host is back, and in service if it is a node itself. */
    void goFirst(StepGraph graph, PlanContext context) {
        List<Node> turns = context.addresses(Kinds.NODE).stream()
                .filter(node -> !node.host().equals(host) && context.observed(node) instanceof Observed.Present)
                .map(graph::steps)
                .filter(steps -> steps.stream().anyMatch(Node::isDisruptive))
                .map(List::getFirst)
                .toList();
        graph.preferAll(turns, end);
        List<Node> own = graph.steps(host.node());
        if (!own.isEmpty()) {
            graph.preferAll(turns, own.getLast());
        }
    }

    /**
     * Keeps all steps that need a connection to a host out of this turn. Such a step runs after the turn, unless the
     * turn depends on it, in which case it runs before.
     */
    void goAlone(StepGraph graph) {
        List<Node> work = graph.steps().stream()
                .filter(node -> !Kinds.isFromProvider(node.step().address().kind())
                        && !node.step().address().equals(host))
                .toList();
        graph.preferAll(work, end);
        Predicate<Node> isNeededByTurn = graph.awaitedBy(List.of(end));
        work.stream().filter(isNeededByTurn).forEach(node -> graph.preferAll(starts, node));
    }

    /**
     * Refuses to interrupt the VM of a node whose jump host is missing. The node still runs tasks, but skep cannot read
     * it, and so cannot plan its drain.
     */
    static List<Diagnostic> rejectUnseenNodes(PlanContext context) {
        SortedMap<Address, List<Address>> unseen = new TreeMap<>();
        for (Address host : context.addresses(Kinds.HOST)) {
            Optional<Address> jump = HostRoute.of(context, host).jumpHost();
            if (jump.isPresent()
                    && context.observed(jump.get()) instanceof Observed.Absent
                    && context.desiredAddresses(Kinds.HOST).contains(host)
                    && context.isStored(host.node())
                    && context.interruptsProvidedMachine(host)) {
                unseen.computeIfAbsent(jump.get(), _ -> new ArrayList<>()).add(host);
            }
        }
        return unseen.entrySet().stream()
                .map(behind -> Diagnostic.error(
                                "Node would not be drained",
                                "This plan replaces or restarts the VM of "
                                        + Wording.list(behind.getValue(), MAX_LISTED)
                                        + ", but cannot drain a node while its jump host, " + behind.getKey()
                                        + ", is missing.")
                        .with(NextStep.skep("apply", "-target=" + behind.getKey()), NextStep.skep("apply")))
                .toList();
    }

    /** Returns an error for each jump host that must be created again before skep can read the hosts behind it. */
    static List<Diagnostic> missingJumpHosts(PlanContext context) {
        return context.addresses(Kinds.HOST).stream()
                .filter(host -> context.observed(host) instanceof Observed.Unreachable)
                .flatMap(host -> HostRoute.of(context, host).jumpHost().stream())
                .filter(jump -> context.observed(jump) instanceof Observed.Absent
                        && context.change(jump) instanceof Change.Create)
                .distinct()
                .map(jump -> Diagnostic.error(
                                "Jump host is missing",
                                "skep cannot reach the hosts behind " + jump + " until it has created that host again.")
                        .with(NextStep.skep("apply", "-target=" + jump)))
                .toList();
    }
}
