package io.skep.swarm.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The managers of the swarm at some point of a plan.
 *
 * @param managers all of them
 * @param answering those that answer
 */
record PlannedQuorum(Set<Address> managers, Set<Address> answering) {

    /** As they were seen: the wanted ones, and those that the plan takes away. */
    static PlannedQuorum seen(StepGraph graph, PlanContext planned) {
        TreeSet<Address> managers = new TreeSet<>(planned.wanted("node"));
        managers.addAll(Ordering.having(graph, DemoteNode.class));
        managers.removeIf(node -> !(planned.seen(node) instanceof Observed.Present seen
                && Values.textOf(seen.values(), "role")
                        .filter("manager"::equals)
                        .isPresent()));
        TreeSet<Address> answering = new TreeSet<>(managers);
        answering.removeIf(node -> !answers(planned, node));
        return new PlannedQuorum(managers, answering);
    }

    /** Whether a node that was seen answers, as the one that the swarm knows. */
    static boolean answers(PlanContext planned, Address node) {
        return planned.seen(node.as("host")) instanceof Observed.Present
                && planned.seen(node) instanceof Observed.Present seen
                && !Values.boolOf(seen.values(), "joined").equals(Optional.of(false))
                && !Values.boolOf(seen.values(), "locked").equals(Optional.of(true));
    }

    /** The same when these have come. */
    PlannedQuorum with(Set<Address> coming) {
        TreeSet<Address> all = new TreeSet<>(managers);
        all.addAll(coming);
        TreeSet<Address> more = new TreeSet<>(answering);
        more.addAll(coming);
        return new PlannedQuorum(all, more);
    }

    /** The same when these have gone. */
    PlannedQuorum without(Set<Address> gone) {
        TreeSet<Address> fewer = new TreeSet<>(managers);
        fewer.removeAll(gone);
        TreeSet<Address> less = new TreeSet<>(answering);
        less.removeAll(gone);
        return new PlannedQuorum(fewer, less);
    }

    /** The same when a step begins: managers that are unlocked before it answer by then. */
    PlannedQuorum at(StepGraph graph, Node step) {
        TreeSet<Address> unlocked = new TreeSet<>(managers);
        unlocked.removeIf(manager -> graph.steps(manager).stream()
                .noneMatch(each -> each.step() instanceof UnlockNode && graph.comesAfter(step, each)));
        return with(unlocked);
    }

    /** How many answer beside one of them. */
    long others(Address node) {
        return answering.stream().filter(each -> !each.equals(node)).count();
    }

    /** Whether there is a majority while one of them is away. */
    boolean spares(Address node) {
        return others(node) > managers.size() / 2;
    }
}
