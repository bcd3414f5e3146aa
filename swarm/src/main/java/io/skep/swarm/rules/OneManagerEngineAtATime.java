package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.drain.SnapshotServices;
import io.skep.swarm.node.membership.CheckUnlockKey;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.node.model.EngineOutage;
import io.skep.swarm.rules.Ordering.StepRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes manager engines and reboots manager hosts one at a time, because each may take a manager offline.
 *
 * <p>These restarts normally run before managers are added or removed. They run after the additions if the quorum needs
 * the new managers during a restart. They run after the removals if the additions alone would not provide a quorum. The
 * current leader is not known at plan time.
 */
public final class OneManagerEngineAtATime implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<StepRange> engines = graph.steps().stream()
                .map(step -> step.step().address().node())
                .distinct()
                .filter(node -> NodeSpec.desired(context, node).isManager())
                .sorted()
                .map(node -> disruptiveSteps(graph, context, node))
                .filter(steps -> !steps.isEmpty())
                .map(steps -> outageRange(graph, steps))
                .sorted(Comparator.comparing(engine -> isInitialManager(context, engine)))
                .toList();
        Set<Address> demotedManagers = Ordering.addressesWith(graph, DemoteNode.class);
        PlannedQuorum currentQuorum = PlannedQuorum.observed(graph, context);
        unlockFirst(graph, currentQuorum, engines);
        // A node that an earlier run promoted but failed to save in the state counts toward the quorum like any other
        // manager.
        Set<Address> newManagers = new TreeSet<>(Ordering.addedManagers(graph));
        newManagers.removeAll(currentQuorum.reachable());
        // A manager that leaves and rejoins counts as an addition.
        Set<Address> addedOrRejoining = Ordering.addedManagers(graph);
        List<StepRange> removals =
                Ordering.removals(graph, node -> demotedManagers.contains(node) && !addedOrRejoining.contains(node));
        // If the swarm is not in the state, no node can join it before the engines of its managers are ready.
        boolean addManagersFirst = !newManagers.isEmpty()
                && !(context.change(Cluster.ADDRESS) instanceof Change.Create)
                && !engines.stream()
                        .allMatch(engine -> quorumDuring(graph, currentQuorum, removals, engine)
                                .hasQuorumWithout(nodeOf(engine)));
        // The engine of a future manager changes before its promotion, when a restart does not affect the quorum.
        List<StepRange> beforeAdditions = engines.stream()
                .filter(engine -> addManagersFirst && newManagers.contains(nodeOf(engine)))
                .toList();
        List<StepRange> managerRestarts = engines.stream()
                .filter(engine -> !beforeAdditions.contains(engine))
                .toList();
        Ordering.chain(graph, managerRestarts);
        if (addManagersFirst) {
            Ordering.order(graph, beforeAdditions, Ordering.additions(graph, newManagers::contains));
            Ordering.order(graph, Ordering.additions(graph, newManagers::contains), managerRestarts);
        }
        PlannedQuorum quorumAtRestart = addManagersFirst ? currentQuorum.with(newManagers) : currentQuorum;
        boolean removeManagersFirst = managerRestarts.stream()
                .anyMatch(engine ->
                        isNeededForQuorum(quorumDuring(graph, quorumAtRestart, removals, engine), nodeOf(engine)));
        if (removeManagersFirst) {
            Ordering.order(graph, removals, managerRestarts);
        }
        Ordering.order(
                graph,
                managerRestarts,
                Ordering.additions(graph, node -> !addManagersFirst || !newManagers.contains(node)));
        Ordering.order(graph, managerRestarts, Ordering.removals(graph, demotedManagers::contains));
        List<Diagnostic> diagnostics = new ArrayList<>(checkUnmonitoredReboots(graph, context, engines));
        managerRestarts.forEach(
                engine -> checkQuorum(context, quorumDuring(graph, quorumAtRestart, removals, engine), nodeOf(engine))
                        .ifPresent(diagnostics::add));
        if (context.change(Cluster.ADDRESS) instanceof Change.Create) {
            checkSwarmNotInState(currentQuorum, engines).ifPresent(diagnostics::add);
        }
        return diagnostics;
    }

    /**
     * Returns an error if several managers restart while the swarm is not in the state. The steps that wait for a node
     * to return run only after the swarm is added to the state, which follows the changes to its managers' engines.
     */
    private static Optional<Diagnostic> checkSwarmNotInState(PlannedQuorum currentQuorum, List<StepRange> engines) {
        long restartingManagers = engines.stream()
                .filter(engine -> currentQuorum.managers().contains(nodeOf(engine)))
                .count();
        return Optional.of(Diagnostic.error(
                                "Several managers would be down at once",
                                "The swarm is not in the state yet, so skep cannot wait for each manager to return before it restarts the next.")
                        .withHint("Apply without the engine changes first, then apply again with them."))
                .filter(_ -> restartingManagers > 1);
    }

    /** Returns the host and engine steps that may take this manager offline. */
    private static List<Node> disruptiveSteps(StepGraph graph, PlanContext context, Address node) {
        return Stream.of(Kinds.HOST, Kinds.ENGINE)
                .map(node::as)
                .filter(resource -> mayDisruptManager(graph, context, resource))
                .flatMap(resource -> graph.steps(resource).stream())
                .toList();
    }

    /**
     * Returns an error if manager hosts reboot without the node steps that wait for them. A rebooted host is reachable
     * long before its engine is a manager again, and only the node's steps wait for that.
     */
    private static List<Diagnostic> checkUnmonitoredReboots(
            StepGraph graph, PlanContext context, List<StepRange> engines) {
        List<Address> nodes =
                engines.stream().map(OneManagerEngineAtATime::nodeOf).toList();
        String hosts = nodes.stream()
                .filter(node -> Ordering.hasUnmonitoredOutage(graph, context, node))
                .map(Address::host)
                .filter(host -> Ordering.reboots(graph, context, host))
                .map(Address::toString)
                .collect(Collectors.joining(", "));
        if (hosts.isEmpty() || nodes.size() == 1) {
            return List.of();
        }
        String targets = nodes.stream().map(node -> " -target='" + node + "'").collect(Collectors.joining());
        return List.of(Diagnostic.error(
                        "Several managers would be down at once",
                        "This plan reboots " + hosts
                                + ", but it excludes the steps that wait for each manager to return.")
                .withHint(
                        "To reboot them one at a time, run this command without -refresh=false: skep apply" + targets));
    }

    /**
     * Unlocks managers that an earlier run left locked before any engine changes, so that they count toward the quorum.
     */
    private static void unlockFirst(StepGraph graph, PlannedQuorum currentQuorum, List<StepRange> engines) {
        List<StepRange> locked = Ordering.ranges(
                graph,
                step -> step instanceof UnlockNode
                        && currentQuorum.managers().contains(step.address())
                        && !currentQuorum.reachable().contains(step.address()));
        Ordering.order(graph, locked, engines);
    }

    /** Returns the managers at the time of an engine change, after the removals and unlocks that precede it. */
    private static PlannedQuorum quorumDuring(
            StepGraph graph, PlannedQuorum quorum, List<StepRange> removals, StepRange engine) {
        TreeSet<Address> removed = new TreeSet<>();
        removals.stream()
                .filter(removal -> graph.comesAfter(engine.first(), removal.last()))
                .forEach(removal -> removed.add(removal.address()));
        return quorum.atStartOf(graph, engine.first()).without(removed);
    }

    /**
     * Extends an engine's steps to the whole outage, from the snapshot before the drain to the check after the upgrade.
     * In an autolocked swarm, the outage lasts until the manager is unlocked.
     */
    private static StepRange outageRange(StepGraph graph, List<Node> engineSteps) {
        List<Node> nodeSteps =
                graph.steps(engineSteps.getFirst().step().address().node());
        Node first = nodeSteps.stream()
                .filter(step -> step.step() instanceof SnapshotServices || step.step() instanceof CheckUnlockKey)
                .findFirst()
                .orElse(engineSteps.getFirst());
        Node last = engineSteps.getLast();
        for (Node step : nodeSteps) {
            last = step.step() instanceof UnlockNode || Ordering.endsOutage(step.step()) ? step : last;
        }
        return new StepRange(first, last);
    }

    /**
     * Returns whether the swarm was initialized on this manager. That manager is usually the leader, so it restarts
     * last and the others elect a leader only once.
     */
    private static boolean isInitialManager(PlanContext context, StepRange engine) {
        return Cluster.initializedOn(context).equals(Optional.of(nodeOf(engine).host()));
    }

    private static Address nodeOf(StepRange engine) {
        return engine.address().node();
    }

    private static boolean isNeededForQuorum(PlannedQuorum quorum, Address node) {
        return quorum.managers().contains(node) && !quorum.hasQuorumWithout(node);
    }

    /** Returns a diagnostic if the swarm loses its quorum while the engine of the given manager restarts. */
    private static Optional<Diagnostic> checkQuorum(PlanContext context, PlannedQuorum quorum, Address node) {
        if (!isNeededForQuorum(quorum, node)) {
            return Optional.empty();
        }
        return Optional.of(
                quorum.managers().size() == 1
                        ? onlyManagerWarning(context, node)
                        : Diagnostic.error(
                                        "The swarm would lose its quorum",
                                        "This plan changes the engine on " + node.label() + ", and only "
                                                + quorum.countReachableExcept(node) + " of "
                                                + quorum.managers().size() + " managers would remain reachable.")
                                .withHint("Bring the other managers back online or add a manager first."));
    }

    private static Diagnostic onlyManagerWarning(PlanContext context, Address node) {
        return Diagnostic.warning(
                        "The only manager's engine may restart",
                        "The swarm has no manager while the engine on " + node.label() + " restarts.")
                .withHint(
                        Autolock.isEnabled(context)
                                ? "The manager will be locked after the restart. skep does not change its engine unless "
                                        + Autolock.KEY_VARIABLE
                                        + " is set to the output of `docker swarm unlock-key -q` on that host."
                                : "Use three managers to keep the swarm available during a restart.");
    }

    private static boolean mayDisruptManager(StepGraph graph, PlanContext context, Address resource) {
        // A manager whose node is replaced has already been demoted when its engine changes.
        return !(context.change(resource.node()) instanceof Change.Replace)
                && (resource.is(Kinds.HOST)
                        ? Ordering.reboots(graph, context, resource)
                        : EngineOutage.mayRestart(context.change(resource)));
    }
}
