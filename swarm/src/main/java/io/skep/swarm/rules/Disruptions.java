package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.rules.Ordering.Stretch;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Everything in a plan that takes a node out of service or brings one into it. Pure.
 *
 * @param recoveries bring a node into service without taking one out
 * @param temporary take a node out and bring it back: an engine upgrade, a reboot, a replacement, a rejoin
 * @param undrained restart the engine of a worker whose node the plan leaves out, as with {@code -target}
 * @param removals remove a working worker for good
 */
record Disruptions(
        List<Stretch> recoveries,
        SortedMap<Address, Stretch> temporary,
        List<Stretch> undrained,
        List<Stretch> removals) {

    static Disruptions of(StepGraph graph, PlanContext planned) {
        Disruptions found = new Disruptions(new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        Set<Address> checked = Ordering.having(graph, CheckUpgraded.class);
        List<Address> joining = new ArrayList<>();
        boolean replaces = false;
        for (Address node : planned.wanted("node")) {
            List<Node> steps = graph.steps(node);
            if (checked.contains(node)) {
                found.add(node, untilChecked(steps), steps.stream().anyMatch(step -> step.step() instanceof DrainForUpgrade));
            } else if (planned.change(node) instanceof Change.Replace replace && !replace.createFirst()) {
                found.add(node, whole(steps), inService(planned, node));
                replaces = true;
            } else if (planned.change(node) instanceof Change.Create) {
                joining.add(node);
            } else if (!isManager(planned, node) && Ordering.goesUnwatched(graph, planned, node)) {
                found.addUndrained(graph, node);
            }
        }
        Set<Address> managers = Ordering.having(graph, DemoteNode.class);
        found.removals.addAll(Ordering.removals(
                graph,
                node -> planned.change(node) instanceof Change.Delete
                        && !managers.contains(node)
                        && inService(planned, node)));
        // A node that joins may be one whose replacement failed halfway. Only in a plain upgrade do new hosts wait.
        for (Address node : joining) {
            if (replaces || !found.removals.isEmpty() || startedEarlier(planned, node.as("host"))) {
                found.recoveries.add(whole(graph.steps(node)));
            }
        }
        return found;
    }

    static boolean isManager(PlanContext planned, Address node) {
        return Values.textOf(planned.spec(node).orElse(Entries.NONE), "role")
                .filter("manager"::equals)
                .isPresent();
    }

    private void add(Address node, Stretch steps, boolean takesItOut) {
        if (takesItOut) {
            temporary.put(node, steps);
        } else {
            recoveries.add(steps);
        }
    }

    private void addUndrained(StepGraph graph, Address node) {
        List<Node> steps = Stream.of("host", "engine")
                .flatMap(kind -> graph.steps(node.as(kind)).stream())
                .toList();
        if (!steps.isEmpty()) {
            undrained.add(whole(steps));
        }
    }

    private static boolean inService(PlanContext planned, Address node) {
        return planned.seen(node) instanceof Observed.Present present
                && Values.boolOf(present.values(), "joined").orElse(true)
                && !(planned.change(node.as("host")) instanceof Change.Create);
    }

    private static boolean startedEarlier(PlanContext planned, Address host) {
        return !(planned.change(host) instanceof Change.Create) || planned.begun(host);
    }

    private static Stretch whole(List<Node> steps) {
        return new Stretch(steps.getFirst(), steps.getLast());
    }

    private static Stretch untilChecked(List<Node> steps) {
        Node check = steps.stream()
                .filter(step -> step.step() instanceof CheckUpgraded)
                .reduce(steps.getLast(), (_, later) -> later);
        return new Stretch(steps.getFirst(), check);
    }
}
