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
 * Engines of managers that are changed, which may restart them, are changed one after the other, and so are hosts of managers that start again. That
 * is done before managers come or go; where only those that come make it a majority without the one that restarts, after they have come; where it is
 * none even then, after those have gone that go. Which of them leads is not known while planning.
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
        // One that an earlier run made a manager, and could not record, is missed when it restarts like any other.
        Set<Address> coming = new TreeSet<>(Ordering.coming(graph));
        coming.removeAll(now.answering());
        // One that goes and comes again is counted as one that comes.
        Set<Address> again = Ordering.coming(graph);
        List<Stretch> removals = Ordering.removals(graph, node -> going.contains(node) && !again.contains(node));
        // Nobody comes to a swarm that is not recorded before its managers have their engines.
        boolean wait = !coming.isEmpty()
                && !(planned.change(Cluster.ADDRESS) instanceof Change.Create)
                && !engines.stream()
                        .allMatch(engine -> during(graph, now, removals, engine).spares(node(engine)));
        // Who comes has its engine changed before; nobody is missed while that restarts.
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

    /** Nodes return after a swarm is recorded, and that is done after the engines of its managers. */
    private static Optional<Diagnostic> unrecorded(PlannedQuorum now, List<Stretch> engines) {
        long missed = engines.stream()
                .filter(engine -> now.managers().contains(node(engine)))
                .count();
        return Optional.of(Diagnostic.error(
                                "Managers would be away together",
                                "The swarm is not recorded yet, and nothing would wait until each is a manager again.")
                        .withHint("Apply first without the change of the engines, and then with it."))
                .filter(_ -> missed > 1);
    }

    /** The steps that may take the engine of this manager away. */
    private static List<Node> changes(StepGraph graph, PlanContext planned, Address node) {
        return Stream.of("host", "engine")
                .map(node::as)
                .filter(changed -> managersChange(graph, planned, changed))
                .flatMap(changed -> graph.steps(changed).stream())
                .toList();
    }

    /** A host that starts again has been reached long before its engine is a manager again, and only the acts of its node wait for that. */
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
                        "Managers would be away together",
                        "Started again by this plan: " + hosts
                                + ". It leaves out what waits until each is a manager again.")
                .withHint("To have them go one after the other, type it without -refresh=false: skep apply" + targets));
    }

    /** A manager that an earlier run left locked is missed until it is unlocked. */
    private static void unlockFirst(StepGraph graph, PlannedQuorum now, List<Stretch> engines) {
        List<Stretch> locked = Ordering.stretches(
                graph,
                "node",
                step -> step instanceof UnlockNode
                        && now.managers().contains(step.address())
                        && !now.answering().contains(step.address()));
        Ordering.order(graph, locked, engines);
    }

    /** The managers while an engine is changed: some have gone by then, and some are unlocked. */
    private static PlannedQuorum during(StepGraph graph, PlannedQuorum majority, List<Stretch> removals, Stretch engine) {
        TreeSet<Address> gone = new TreeSet<>();
        removals.stream()
                .filter(removal -> graph.comesAfter(engine.first(), removal.last()))
                .forEach(removal -> gone.add(removal.first().step().address()));
        return majority.at(graph, engine.first()).without(gone);
    }

    /**
     * From what is noted before its node is drained to the check; an engine that restarts in an autolocked swarm is there again once its manager is
     * unlocked.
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

    /** The manager that a swarm began on leads it mostly: it comes last, so that the others choose a leader once. */
    private static boolean beganSwarm(PlanContext planned, Stretch engine) {
        return Cluster.begunOn(planned).equals(Optional.of(node(engine).as("host")));
    }

    private static Address node(Stretch engine) {
        return engine.first().step().address().as("node");
    }

    private static boolean missed(PlannedQuorum majority, Address node) {
        return majority.managers().contains(node) && !majority.spares(node);
    }

    /** Whether the managers keep a majority while the engine of one of them restarts. */
    private static Optional<Diagnostic> judged(PlanContext planned, PlannedQuorum majority, Address node) {
        if (!missed(majority, node)) {
            return Optional.empty();
        }
        return Optional.of(
                majority.managers().size() == 1
                        ? alone(planned, node)
                        : Diagnostic.error(
                                        "The swarm would lose its majority",
                                        "The engine of " + node.label() + " is to be changed, and of the "
                                                + majority.managers().size() + " managers only " + majority.others(node)
                                                + " others answer.")
                                .withHint("Bring the other managers back, or add one, first."));
    }

    private static Diagnostic alone(PlanContext planned, Address node) {
        return Diagnostic.warning(
                        "The only manager's engine may restart",
                        "While the engine of " + node.label() + " restarts nobody manages the swarm.")
                .withHint(
                        Autolock.isOn(planned)
                                ? "It comes back locked: apply does not touch it unless " + Autolock.VARIABLE
                                        + " holds what docker swarm unlock-key -q prints there."
                                : "Three managers would go on.");
    }

    private static boolean isManager(PlanContext planned, Address node) {
        return planned.spec(node)
                .flatMap(spec -> Values.textOf(spec, "role"))
                .filter("manager"::equals)
                .isPresent();
    }

    private static boolean managersChange(StepGraph graph, PlanContext planned, Address changed) {
        // One whose node is made anew has left the managers by then.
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
