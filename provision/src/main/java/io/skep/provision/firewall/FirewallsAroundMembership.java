package io.skep.provision.firewall;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Opens the swarm ports before a node joins, and closes them after it has left. Dependencies would do that too, but
 * replacing a firewall would then replace its node.
 *
 * <p>This rule yields wherever the swarm's rules have ordered two steps the other way: the steps
 * that drain a replaced node, for example, precede the creation of its new firewall.
 */
public final class FirewallsAroundMembership implements OrderRule {

    @Override
    public Stage stage() {
        return Stage.HOSTS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Node> admissions = steps(graph, AdmitMember.class);
        List<Node> configurations = steps(graph, ConfigureFirewall.class);
        List<Node> revocations = steps(graph, RevokeMember.class);
        List<Node> removals = steps(graph, RemoveFirewall.class);
        for (Node opening : concat(admissions, configurations)) {
            if (!(context.change(nodeOf(opening)) instanceof Change.Delete)) {
                graph.preferAll(graph.steps(nodeOf(opening)), opening);
            }
        }
        for (Node closing : concat(concat(revocations, removals), steps(graph, ReleaseFirewall.class))) {
            if (leaves(context.change(nodeOf(closing)))) {
                order(graph, graph.steps(nodeOf(closing)), List.of(closing));
            }
        }
        // A firewall is written with the members of that moment, so they must not change meanwhile.
        order(graph, admissions, configurations);
        orderAfterDepartures(graph, context, configurations);
        order(graph, configurations, revocations);
        if (!removals.isEmpty() && context.desiredAddresses(MemberType.KIND).isEmpty()) {
            // Nothing admits a new node to the last firewalls, so it waits until they are gone.
            order(graph, removals, stepsOf(graph, Kinds.NODE, node -> context.change(node) instanceof Change.Create));
        }
        if (!configurations.isEmpty()) {
            order(
                    graph,
                    configurations,
                    stepsOf(graph, Kinds.SWARM, swarm -> context.change(swarm) instanceof Change.Create));
        }
        return List.of();
    }

    /** A leaving node needs its own swarm ports until it has left, and new firewalls do not know it as a member. */
    private static void orderAfterDepartures(StepGraph graph, PlanContext context, List<Node> configurations) {
        for (Node configuration : configurations) {
            Address own = nodeOf(configuration);
            boolean staysInSwarm = context.observed(own) instanceof Observed.Present;
            Predicate<Address> mustLeaveFirst = node -> context.change(node) instanceof Change.Delete
                    && (node.equals(own)
                            || (staysInSwarm && context.observed(node.as(MemberType.KIND)) instanceof Observed.Absent));
            order(graph, stepsOf(graph, Kinds.NODE, mustLeaveFirst), List.of(configuration));
        }
    }

    private static boolean leaves(Change node) {
        return node instanceof Change.Delete || node instanceof Change.Replace;
    }

    private static void order(StepGraph graph, List<Node> earlier, List<Node> later) {
        earlier.forEach(step -> graph.preferAll(later, step));
    }

    private static Address nodeOf(Node step) {
        return step.step().address().node();
    }

    private static List<Node> steps(StepGraph graph, Class<? extends Step> type) {
        return graph.steps().stream()
                .filter(node -> type.isInstance(node.step()))
                .toList();
    }

    private static List<Node> stepsOf(StepGraph graph, String kind, Predicate<Address> filter) {
        return graph.steps().stream()
                .filter(node -> node.step().address().is(kind)
                        && filter.test(node.step().address()))
                .toList();
    }

    private static List<Node> concat(List<Node> first, List<Node> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
