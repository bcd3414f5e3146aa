package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.IdentifyNode;
import io.skep.swarm.node.membership.JoinNode;
import io.skep.swarm.node.membership.LeaveSwarm;
import io.skep.swarm.node.membership.PromoteNode;
import io.skep.swarm.node.membership.RemoveBrokenJoin;
import io.skep.swarm.node.membership.RemoveNode;
import io.skep.swarm.node.membership.RenewAddresses;
import io.skep.swarm.node.model.EngineOutage;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What the rules share: stretches of a graph and edges between them. */
final class Ordering {

    private Ordering() {}

    /** The steps of one resource that belong together, from the first to the last. */
    record Stretch(Node first, Node last) {}

    /** {@code later} begins after {@code earlier}, unless the graph says the opposite already. */
    static void order(StepGraph graph, Node earlier, Node later) {
        if (!earlier.equals(later) && !graph.comesAfter(/* later= */ earlier, /* earlier= */ later)) {
            graph.after(later, earlier);
        }
    }

    /**
     * Each stretch begins after those before it have ended. Every pair is seen to: one that must come earlier than its place, as a canary does, is
     * no link between its neighbours.
     */
    static void chain(StepGraph graph, List<Stretch> stretches) {
        for (int index = 1; index < stretches.size(); index++) {
            Node first = stretches.get(index).first();
            for (Stretch earlier : stretches.subList(0, index).reversed()) {
                if (!graph.comesAfter(first, earlier.last())) {
                    order(graph, earlier.last(), first);
                }
            }
        }
    }

    /** Every later stretch begins after all earlier ones have ended. */
    static void order(StepGraph graph, List<Stretch> earlier, List<Stretch> later) {
        for (Stretch before : earlier) {
            for (Stretch after : later) {
                order(graph, before.last(), after.first());
            }
        }
    }

    /** For each node that is set up, the steps that join, promote and set it, and what follows its join. */
    static List<Stretch> additions(StepGraph graph, Predicate<Address> which) {
        return stretches(graph, which, Ordering::adds);
    }

    /** For each node that is removed or demoted, the steps that do so. */
    static List<Stretch> removals(StepGraph graph, Predicate<Address> which) {
        return stretches(graph, which, Ordering::takes);
    }

    /** The steps of a kind of resource that are of one sort, as one stretch each resource. */
    static List<Stretch> stretches(StepGraph graph, String kind, Predicate<Step> sort) {
        SortedMap<Address, Stretch> stretches = new TreeMap<>();
        for (Node node : graph.steps()) {
            Address address = node.step().address();
            if (address.kind().equals(kind) && sort.test(node.step())) {
                stretches.merge(address, new Stretch(node, node), (begun, _) -> new Stretch(begun.first(), node));
            }
        }
        return List.copyOf(stretches.values());
    }

    /** The addresses among these that have a step of a class. */
    static SortedSet<Address> having(StepGraph graph, Class<? extends Step> act) {
        TreeSet<Address> addresses = new TreeSet<>();
        graph.steps().stream()
                .filter(node -> act.isInstance(node.step()))
                .forEach(node -> addresses.add(node.step().address()));
        return addresses;
    }

    /** The nodes that become managers, or join as such. */
    static Set<Address> coming(StepGraph graph) {
        TreeSet<Address> coming = new TreeSet<>();
        for (Node node : graph.steps()) {
            Step step = node.step();
            boolean manager = step instanceof PromoteNode
                    || (step instanceof JoinNode join
                            && Values.textOf(join.spec(), "role")
                                    .filter("manager"::equals)
                                    .isPresent());
            if (manager) {
                coming.add(step.address());
            }
        }
        return coming;
    }

    /** The nodes that are taken out of the swarm, and those that never came where something is left of them. */
    static SortedSet<Address> leaving(StepGraph graph) {
        SortedSet<Address> leaving = having(graph, RemoveBrokenJoin.class);
        leaving.removeAll(having(graph, JoinNode.class));
        leaving.addAll(having(graph, RemoveNode.class));
        return leaving;
    }

    /**
     * Whether a host that runs is started again: the act that then waits for it is known by the name that saved plans have for it. One that was not
     * ready is waited for too, and missed by nobody.
     */
    static boolean startsAgain(StepGraph graph, PlanContext planned, Address host) {
        return planned.change(host) instanceof Change.Update update
                && update.differences().stream().noneMatch(each -> each.path().equals("ready"))
                && graph.steps(host).stream().anyMatch(step -> step.id().endsWith("ReachHost"));
    }

    /** Whether the engine of a node goes and nobody drains and checks that: the plan leaves the node out, or was made without a look. */
    static boolean goesUnwatched(StepGraph graph, PlanContext planned, Address node) {
        boolean goes = EngineOutage.comes(planned, node) || startsAgain(graph, planned, node.as("host"));
        boolean stays = planned.change(node) instanceof Change.NoOp || planned.change(node) instanceof Change.Update;
        return goes && stays && graph.steps(node).stream().noneMatch(step -> step.step() instanceof CheckUpgraded);
    }

    private static List<Stretch> stretches(StepGraph graph, Predicate<Address> which, Predicate<Step> sort) {
        return stretches(graph, "node", step -> which.test(step.address()) && sort.test(step));
    }

    private static boolean takes(Step step) {
        return step instanceof DemoteNode
                || step instanceof DrainNode
                || step instanceof LeaveSwarm
                || step instanceof RemoveBrokenJoin
                || step instanceof RemoveNode;
    }

    private static boolean adds(Step step) {
        return step instanceof JoinNode
                || step instanceof IdentifyNode
                || step instanceof ApplyNodeSettings
                || step instanceof PromoteNode
                || step instanceof RenewAddresses;
    }
}
