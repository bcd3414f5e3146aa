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
 * The managers of the swarm at some point in a plan.
 *
 * @param managers all managers
 * @param answering the managers that are reachable
 */
record PlannedQuorum(Set<Address> managers, Set<Address> answering) {

    /** Returns the observed managers, both those in the topology and those that the plan removes. */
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

    /** Returns whether a node was observed to be reachable, unlocked and still the member that the swarm knows. */
    static boolean answers(PlanContext planned, Address node) {
        return planned.seen(node.as("host")) instanceof Observed.Present
                && planned.seen(node) instanceof Observed.Present seen
                && !Values.boolOf(seen.values(), "joined").equals(Optional.of(false))
                && !Values.boolOf(seen.values(), "locked").equals(Optional.of(true));
    }

    /** Returns the quorum after the given managers are added. */
    PlannedQuorum with(Set<Address> coming) {
        TreeSet<Address> all = new TreeSet<>(managers);
        all.addAll(coming);
        TreeSet<Address> more = new TreeSet<>(answering);
        more.addAll(coming);
        return new PlannedQuorum(all, more);
    }

    /** Returns the quorum after the given managers are removed. */
    PlannedQuorum without(Set<Address> gone) {
        TreeSet<Address> fewer = new TreeSet<>(managers);
        fewer.removeAll(gone);
        TreeSet<Address> less = new TreeSet<>(answering);
        less.removeAll(gone);
        return new PlannedQuorum(fewer, less);
    }

    /** Returns the quorum at the start of a step. Managers that are unlocked before that step count as reachable. */
    PlannedQuorum at(StepGraph graph, Node step) {
        TreeSet<Address> unlocked = new TreeSet<>(managers);
        unlocked.removeIf(manager -> graph.steps(manager).stream()
                .noneMatch(each -> each.step() instanceof UnlockNode && graph.comesAfter(step, each)));
        return with(unlocked);
    }

    /** Returns the number of reachable managers other than the given one. */
    long others(Address node) {
        return answering.stream().filter(each -> !each.equals(node)).count();
    }

    /** Returns whether the swarm keeps its quorum while the given manager is down. */
    boolean spares(Address node) {
        return others(node) > managers.size() / 2;
    }
}
