package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.SnapshotServices;
import io.skep.swarm.node.membership.CheckUnlockKey;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.node.membership.UnlockNode;
import io.skep.swarm.rules.Ordering.Stretch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Changes manager engines and reboots manager hosts one at a time, because each may take a manager offline.
 *
 * <p>These steps normally run before managers are added or removed. They run after the additions if the quorum needs
 * the new managers during a restart. They run after the removals if there would be no quorum even then. The current
 * leader is not known at plan time.
 */
public final class OneManagerEngineAtATime implements OrderRule {

    @Override
    public String name() {
        return "OneManagerEngineAtATime";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        List<Stretch> engines = graph.steps().stream()
                .map(step -> step.step().address().as("node"))
                .distinct()
                .filter(node -> isManager(planned, node))
                .sorted()
                .map(node -> changes(graph, planned, node))
                .filter(steps -> !steps.isEmpty())
                .map(steps -> whole(graph, steps))
                .sorted((one, other) -> Boolean.compare(beganSwarm(planned, one), beganSwarm(planned, other)))
                .toList();
        Set<Address> going = Ordering.having(graph, DemoteNode.class);
        PlannedQuorum now = PlannedQuorum.seen(graph, planned);
        unlockFirst(graph, now, engines);
        // A node that an earlier run promoted but failed to save in the state counts toward the quorum like any other
        // manager.
        Set<Address> coming = new TreeSet<>(Ordering.coming(graph));
        coming.removeAll(now.answering());
        // A manager that leaves and rejoins counts as an addition.
        Set<Address> again = Ordering.coming(graph);
        List<Stretch> removals = Ordering.removals(graph, node -> going.contains(node) && !again.contains(node));
        // If the swarm is not in the state, no node can join it before the engines of its managers are ready.
        boolean wait = !coming.isEmpty()
                && !(planned.change(Cluster.ADDRESS) instanceof Change.Create)
                && !engines.stream()
                        .allMatch(engine -> during(graph, now, removals, engine).spares(node(engine)));
        // The engine of a future manager changes before its promotion, when a restart does not affect the quorum.
        List<Stretch> first = engines.stream()
                .filter(engine -> wait && coming.contains(node(engine)))
                .toList();
        List<Stretch> later =
                engines.stream().filter(engine -> !first.contains(engine)).toList();
        Ordering.chain(graph, later);
        if (wait) {
            Ordering.order(graph, first, Ordering.additions(graph, coming::contains));
            Ordering.order(graph, Ordering.additions(graph, coming::contains), later);
        }
        PlannedQuorum then = wait ? now.with(coming) : now;
        boolean afterwards =
                later.stream().anyMatch(engine -> missed(during(graph, then, removals, engine), node(engine)));
        if (afterwards) {
            Ordering.order(graph, removals, later);
        }
        Ordering.order(graph, later, Ordering.additions(graph, node -> !wait || !coming.contains(node)));
        Ordering.order(graph, later, Ordering.removals(graph, going::contains));
        List<Diagnostic> said = new ArrayList<>(unwatched(graph, planned, engines));
        later.forEach(engine -> judged(planned, during(graph, then, removals, engine), node(engine))
                .ifPresent(said::add));
        if (planned.change(Cluster.ADDRESS) instanceof Change.Create) {
            unrecorded(now, engines).ifPresent(said::add);
        }
        return said;
    }

    /**
     * Returns an error if several managers restart while the swarm is not in the state. The steps that wait for a node
     * to return run only after the swarm is added to the state, which follows the changes to its managers' engines.
     */
    private static Optional<Diagnostic> unrecorded(PlannedQuorum now, List<Stretch> engines) {
        long missed = engines.stream()
                .filter(engine -> now.managers().contains(node(engine)))
                .count();
        return Optional.of(Diagnostic.error(
                                "Several managers would be down at once",
                                "The swarm is not in the state yet, so skep cannot wait for each manager to return before it restarts the next.")
                        .withHint("Apply without the engine changes first, then apply again with them."))
                .filter(_ -> missed > 1);
    }

    /** Returns the host and engine steps that may take this manager offline. */
    private static List<Node> changes(StepGraph graph, PlanContext planned, Address node) {
        return Stream.of("host", "engine")
                .map(node::as)
                .filter(changed -> managersChange(graph, planned, changed))
                .flatMap(changed -> graph.steps(changed).stream())
                .toList();
    }

    /**
     * Returns an error if manager hosts reboot without the node steps that wait for them. A rebooted host is reachable
     * long before its engine is a manager again, and only the node's steps wait for that.
     */
    private static List<Diagnostic> unwatched(StepGraph graph, PlanContext planned, List<Stretch> engines) {
        List<Address> nodes =
                engines.stream().map(OneManagerEngineAtATime::node).toList();
        String hosts = nodes.stream()
                .filter(node -> Ordering.goesUnwatched(graph, planned, node))
                .map(node -> node.as("host"))
                .filter(host -> Ordering.startsAgain(graph, planned, host))
                .map(Address::toString)
                .collect(Collectors.joining(", "));
        if (hosts.isEmpty() || nodes.size() == 1) {
            return List.of();
        }
        String targets = nodes.stream().map(node -> " -target='" + node + "'").collect(Collectors.joining());
        return List.of(Diagnostic.error(
                        "Several managers would be down at once",
                        "This plan reboots " + hosts + ", but it excludes the steps that wait for each manager to return.")
                .withHint("To reboot them one at a time, run this command without -refresh=false: skep apply" + targets));
    }

    /**
     * Unlocks managers that an earlier run left locked before any engine changes, so that they count toward the quorum.
     */
    private static void unlockFirst(StepGraph graph, PlannedQuorum now, List<Stretch> engines) {
        List<Stretch> locked = Ordering.stretches(
                graph,
                "node",
                step -> step instanceof UnlockNode
                        && now.managers().contains(step.address())
                        && !now.answering().contains(step.address()));
        Ordering.order(graph, locked, engines);
    }

    /** Returns the managers at the time of an engine change, after the removals and unlocks that precede it. */
    private static PlannedQuorum during(StepGraph graph, PlannedQuorum majority, List<Stretch> removals, Stretch engine) {
        TreeSet<Address> gone = new TreeSet<>();
        removals.stream()
                .filter(removal -> graph.comesAfter(engine.first(), removal.last()))
                .forEach(removal -> gone.add(removal.first().step().address()));
        return majority.at(graph, engine.first()).without(gone);
    }

    /**
     * Extends an engine's steps to the whole outage, from the snapshot before the drain to the check after the upgrade.
     * In an autolocked swarm, the outage lasts until the manager is unlocked.
     */
    private static Stretch whole(StepGraph graph, List<Node> engine) {
        List<Node> node = graph.steps(engine.getFirst().step().address().as("node"));
        Node first = node.stream()
                .filter(step -> step.step() instanceof SnapshotServices || step.step() instanceof CheckUnlockKey)
                .findFirst()
                .orElse(engine.getFirst());
        Node last = engine.getLast();
        for (Node step : node) {
            last = step.step() instanceof UnlockNode || step.step() instanceof CheckUpgraded ? step : last;
        }
        return new Stretch(first, last);
    }

    /**
     * Returns whether the swarm was initialized on this manager. That manager is usually the leader, so it restarts
     * last and the others elect a leader only once.
     */
    private static boolean beganSwarm(PlanContext planned, Stretch engine) {
        return Cluster.begunOn(planned).equals(Optional.of(node(engine).as("host")));
    }

    private static Address node(Stretch engine) {
        return engine.first().step().address().as("node");
    }

    private static boolean missed(PlannedQuorum majority, Address node) {
        return majority.managers().contains(node) && !majority.spares(node);
    }

    /** Returns a diagnostic if the swarm loses its quorum while the engine of the given manager restarts. */
    private static Optional<Diagnostic> judged(PlanContext planned, PlannedQuorum majority, Address node) {
        if (!missed(majority, node)) {
            return Optional.empty();
        }
        return Optional.of(
                majority.managers().size() == 1
                        ? alone(planned, node)
                        : Diagnostic.error(
                                        "The swarm would lose its quorum",
                                        "This plan changes the engine on " + node.label() + ", and only " + majority.others(node) + " of " + majority.managers().size() + " managers would remain reachable.")
                                .withHint("Bring the other managers back online or add a manager first."));
    }

    private static Diagnostic alone(PlanContext planned, Address node) {
        return Diagnostic.warning(
                        "The only manager's engine may restart",
                        "The swarm has no manager while the engine on " + node.label() + " restarts.")
                .withHint(
                        Autolock.isOn(planned)
                                ? "The manager will be locked after the restart. skep does not change its engine unless " + Autolock.VARIABLE + " is set to the output of `docker swarm unlock-key -q` on that host."
                                : "Use three managers to keep the swarm available during a restart.");
    }

    private static boolean isManager(PlanContext planned, Address node) {
        return planned.spec(node)
                .flatMap(spec -> Values.textOf(spec, "role"))
                .filter("manager"::equals)
                .isPresent();
    }

    private static boolean managersChange(StepGraph graph, PlanContext planned, Address changed) {
        // A manager whose node is replaced has already been demoted when its engine changes.
        return !(planned.change(changed.as("node")) instanceof Change.Replace)
                && (changed.kind().equals("host")
                        ? Ordering.startsAgain(graph, planned, changed)
                        : mayRestart(planned.change(changed)));
    }

    private static boolean mayRestart(Change engine) {
        return switch (engine) {
            case Change.Update _, Change.Replace _ -> true;
            case Change.Create _, Change.Delete _, Change.Forget _, Change.NoOp _ -> false;
        };
    }
}
