package io.skep.swarm.outage;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.HostRoute;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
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
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The time for which a plan replaces or restarts a jump host of the topology, and skep cannot reach the hosts behind it.
 *
 * @param starts the steps that may take the machine down
 * @param end the step after which it is back
 */
record JumpHostTurn(Address host, List<Node> starts, Node end) {

    private static final int MAX_LISTED = 3;

    static List<JumpHostTurn> in(StepGraph graph, PlanContext context) {
        return context.addresses(Kinds.HOST).stream()
                .flatMap(host -> HostRoute.of(context, host).jumpHost().stream())
                .distinct()
                .sorted()
                .filter(host -> context.change(host) instanceof Change.Replace
                        || graph.steps(host).stream()
                                .anyMatch(step ->
                                        step.has(Effect.RestartsMachine.class) || step.has(Effect.StartsMachine.class)))
                .map(host -> of(graph, context, host))
                .toList();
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

    /** Puts all work on hosts and on the swarm after this turn, or else before it. */
    void goAlone(StepGraph graph) {
        List<Node> work = graph.steps().stream()
                .filter(node -> !Kinds.isFromProvider(node.step().address().kind())
                        && !node.step().address().equals(host))
                .toList();
        graph.preferAll(work, end);
        work.stream().filter(graph.awaitedBy(List.of(end))).forEach(node -> graph.preferAll(starts, node));
    }

    /** While a jump host is missing, the nodes behind it go on serving, and no drain can be planned for them. */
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
