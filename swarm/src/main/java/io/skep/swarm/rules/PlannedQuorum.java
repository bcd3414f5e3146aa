package io.skep.swarm.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.ObservedNode;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import java.util.Set;
import java.util.TreeSet;

/**
 * The managers of the swarm at some point in a plan.
 *
 * @param managers all managers
 * @param reachable the managers that are reachable
 */
record PlannedQuorum(Set<Address> managers, Set<Address> reachable) {

    /** Returns the observed managers, both those in the topology and those that the plan removes. */
    static PlannedQuorum observed(StepGraph graph, PlanContext context) {
        TreeSet<Address> managers = new TreeSet<>(context.desiredAddresses(Kinds.NODE));
        managers.addAll(Ordering.addressesWith(graph, DemoteNode.class));
        managers.removeIf(node -> !(context.observed(node) instanceof Observed.Present observed
                && NodeSpec.of(observed.values()).isManager()));
        TreeSet<Address> reachable = new TreeSet<>(managers);
        reachable.removeIf(node -> !isReachable(context, node));
        return new PlannedQuorum(managers, reachable);
    }

    /** Returns whether a node was observed to be reachable, unlocked and still the member that the swarm knows. */
    static boolean isReachable(PlanContext context, Address node) {
        return context.observed(node.host()) instanceof Observed.Present
                && context.observed(node) instanceof Observed.Present observed
                && ObservedNode.of(observed.values()).isWorking();
    }

    /** Returns the quorum after the given managers are added. */
    PlannedQuorum with(Set<Address> added) {
        TreeSet<Address> newManagers = new TreeSet<>(managers);
        newManagers.addAll(added);
        TreeSet<Address> newReachable = new TreeSet<>(reachable);
        newReachable.addAll(added);
        return new PlannedQuorum(newManagers, newReachable);
    }

    /** Returns the quorum after the given managers are removed. */
    PlannedQuorum without(Set<Address> removed) {
        TreeSet<Address> newManagers = new TreeSet<>(managers);
        newManagers.removeAll(removed);
        TreeSet<Address> newReachable = new TreeSet<>(reachable);
        newReachable.removeAll(removed);
        return new PlannedQuorum(newManagers, newReachable);
    }

    /** Returns the quorum at the start of a step. Managers that are unlocked before that step count as reachable. */
    PlannedQuorum atStartOf(StepGraph graph, Node step) {
        TreeSet<Address> unlocked = new TreeSet<>(managers);
        unlocked.removeIf(manager -> graph.steps(manager).stream()
                .noneMatch(managerStep ->
                        managerStep.step() instanceof UnlockNode && graph.comesAfter(step, managerStep)));
        return with(unlocked);
    }

    /** Returns the number of reachable managers other than the given one. */
    long countReachableExcept(Address node) {
        return reachable.stream().filter(manager -> !manager.equals(node)).count();
    }

    /** Returns whether the swarm keeps its quorum while the given manager is down. */
    boolean hasQuorumWithout(Address node) {
        return countReachableExcept(node) > managers.size() / 2;
    }
}
