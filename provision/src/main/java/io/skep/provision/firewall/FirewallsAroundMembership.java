package io.skep.provision.firewall;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.facts.TopologyFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Opens the swarm ports before a node joins, and closes them after it has left. A dependency of the node on its
 * firewall would give the same order, but replacing the firewall would then replace the node.
 *
 * <p>Apart from the admission of a new host, this rule yields wherever the swarm's rules have ordered two steps the other way: the steps
 * that drain a replaced node, for example, precede the creation of its new firewall.
 *
 * <p>An <em>admission</em> adds a member's addresses to the firewalls, and a <em>revocation</em> removes them.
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
        admissions.forEach(admission -> requireBeforeJoin(graph, context, admission));
        for (Node opening : concat(admissions, configurations)) {
            if (!(context.change(nodeOf(opening)) instanceof Change.Delete)) {
                graph.preferAll(graph.steps(nodeOf(opening)), opening);
            }
        }
        for (Node closing : concat(concat(revocations, removals), steps(graph, ReleaseFirewall.class))) {
            if (context.change(nodeOf(closing)).destroys()) {
                order(graph, graph.steps(nodeOf(closing)), List.of(closing));
            }
        }
        // Configuring a firewall writes the current list of members, so admissions and revocations
        // must not run at the same time.
        // No firewall waits for an admission that waits for host settings, because those may need an open port.
        List<Node> lateAdmissions = new ArrayList<>();
        for (Node admission : admissions) {
            List<Node> interfaces = InterfaceSteps.of(admission.step().address().host(), graph, context);
            if (interfaces.isEmpty()) {
                graph.preferAll(configurations, admission);
            } else {
                order(graph, interfaces, List.of(admission));
                lateAdmissions.add(admission);
            }
        }
        orderAfterDepartures(graph, context, configurations);
        order(graph, configurations, lateAdmissions);
        readmitBeforeJoins(graph, context, lateAdmissions);
        order(graph, configurations, revocations);
        if (!removals.isEmpty() && context.desiredAddresses(MemberType.KIND).isEmpty()) {
            // The plan removes the swarm's last firewalls, so it has no step that admits a new node
            // to them. They would block that node, so it waits until they are gone.
            order(graph, removals, stepsOf(graph, Kinds.NODE, node -> context.change(node) instanceof Change.Create));
        }
        if (!configurations.isEmpty()) {
            closeBeforePublishing(graph, context, configurations);
            order(
                    graph,
                    configurations,
                    stepsOf(graph, Kinds.SWARM, swarm -> context.change(swarm) instanceof Change.Create));
        }
        return List.of();
    }

    /** The running nodes reach a node that joins through a new tunnel from their own addresses in it. */
    private static void readmitBeforeJoins(StepGraph graph, PlanContext context, List<Node> admissions) {
        List<Node> joins = graph.steps().stream()
                .filter(step -> step.has(Effect.JoinsSwarm.class))
                .toList();
        admissions.stream()
                .filter(admission -> context.change(admission.step().address()) instanceof Change.Update)
                .forEach(admission -> graph.preferAll(joins, admission));
    }

    /** A port that a firewall is to close must not be public until then. */
    private static void closeBeforePublishing(StepGraph graph, PlanContext context, List<Node> configurations) {
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            Entries spec = context.spec(service).orElse(Entries.NONE);
            if (!TopologyFacts.Service.of(spec).ports().isEmpty()) {
                order(graph, configurations, graph.steps(service));
            }
        }
    }

    /** The members' firewalls block the join of a host that is new to them. */
    private static void requireBeforeJoin(StepGraph graph, PlanContext context, Node admission) {
        if (context.change(admission.step().address().host()) instanceof Change.Create create && !create.resumed()) {
            graph.steps(nodeOf(admission)).stream()
                    .filter(step -> step.has(Effect.JoinsSwarm.class))
                    .forEach(join -> graph.require(join, admission));
        }
    }

    /** An admission or a revocation skips the firewall of a silent host, whose next refresh finds its members outdated. */
    @Override
    public Map<Address, String> skips(StepGraph graph, PlanContext context) {
        boolean membersChange = concat(steps(graph, AdmitMember.class), steps(graph, RevokeMember.class)).stream()
                .anyMatch(node -> !(context.change(node.step().address()) instanceof Change.Update));
        Map<Address, String> skipped = new TreeMap<>();
        for (Address host : context.awaitedHosts()) {
            Address firewall = host.as(FirewallType.KIND);
            if (membersChange
                    && !context.reachability(host).isLost()
                    && FirewallSpec.of(context.storedOutputs(firewall)).member()) {
                skipped.put(firewall, "the swarm's members change, and " + host.label() + " does not answer");
            }
        }
        return skipped;
    }

    /**
     * Configures a firewall only after the departing nodes that it would cut off have left the
     * swarm. There are two cases. The firewall's own node is leaving, and needs its swarm ports
     * until it has left. Or another node is leaving that was never admitted as a member, so the new
     * rules would block it.
     */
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
