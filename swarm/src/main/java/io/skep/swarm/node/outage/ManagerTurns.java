package io.skep.swarm.node.outage;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.Exemption;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.Autolock;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.NodeStanding;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the quorum by letting the managers restart, join and leave one at a time. Restarts normally come first, then
 * additions, then replacements and removals.
 *
 * <p>For example, a plan upgrades the engines of m1, m2 and m3, adds m4 and removes m5:
 *
 * <ul>
 *   <li>If all managers are up, the three engines restart, then m4 joins, and then m5 leaves.
 *   <li>If m5 is down, a restart would leave only two of four managers reachable. So m4 joins first, which makes that
 *       three of five.
 *   <li>If the additions are not enough for a quorum, the removals come before the restarts too.
 * </ul>
 */
final class ManagerTurns {

    private final StepGraph graph;
    private final PlanContext context;
    private final NodeTurns nodes;
    private final PlannedQuorum observed;

    private final List<Turn> restarts = new ArrayList<>();
    private final List<Turn> additions = new ArrayList<>();
    private final List<Turn> replacements = new ArrayList<>();
    private final List<Turn> removals = new ArrayList<>();
    /** Managers that are locked at present. */
    private final List<Turn> unlocks = new ArrayList<>();
    /**
     * Managers that are in the swarm but not yet in the state. A removal may have to send its requests to one of them,
     * so it waits until they are recorded.
     */
    private final List<Turn> adoptions = new ArrayList<>();

    ManagerTurns(StepGraph graph, PlanContext context, NodeTurns nodes) {
        this.graph = graph;
        this.context = context;
        this.nodes = nodes;
        this.observed = PlannedQuorum.observed(context);
        nodes.restarts().stream()
                .filter(this::restartsManager)
                .forEach(turn -> restarts.add(turn.withKind(Turn.Kind.RESTART)));
        context.addresses(Kinds.NODE).forEach(this::addMembershipTurns);
    }

    /** Adds the edges between the managers' turns, and returns the resulting sequence. */
    TurnSequence order() {
        Comparator<Turn> precedence = precedence();
        restarts.sort(precedence.thenComparing(this::isInitialManager));
        List<Turn> arrivals = arrivals();

        // A turn may be added more than once, and keeps its first position.
        SequencedSet<Turn> order = new LinkedHashSet<>(earlyArrivals(arrivals));
        if (!restartsKeepQuorumAfter(concat(unlocks, arrivals))) {
            order.addAll(adoptions);
            order.addAll(sorted(removals, precedence));
        }
        order.addAll(sorted(recoveriesAndCanaries(), precedence));
        order.addAll(restarts);
        order.addAll(arrivals);
        order.addAll(adoptions);
        order.addAll(sorted(concat(replacements, removals), precedence.thenComparing(Turn::node)));
        return new TurnSequence(
                graph,
                List.of(TurnSequence.Group.together(unlocks), TurnSequence.Group.oneAtATime(List.copyOf(order))));
    }

    /**
     * Returns the turns that add a working manager: additions, and replacements of managers that are out of service.
     */
    private List<Turn> arrivals() {
        List<Turn> repairs = replacements.stream().filter(this::isOutOfService).toList();
        Comparator<Turn> unreachableFirst =
                Comparator.comparing(turn -> observed.reachable().contains(turn.node()));
        return sorted(concat(additions, repairs), unreachableFirst.thenComparing(Turn::node));
    }

    /**
     * Returns the arrivals that come before the restarts. All of them do if the quorum needs them or a manager is
     * replaced.
     */
    private List<Turn> earlyArrivals(List<Turn> arrivals) {
        if (!restartsKeepQuorumAfter(unlocks) || !replacements.isEmpty()) {
            return arrivals;
        }
        return arrivals.stream().filter(turn -> nodes.isRecovering(turn.node())).toList();
    }

    private List<Turn> recoveriesAndCanaries() {
        Canaries canaries = new Canaries(context);
        return concat(restarts, replacements).stream()
                .filter(turn -> nodes.isRecovering(turn.node()) || canaries.includes(turn.node()))
                .toList();
    }

    /**
     * Reports each restart that leaves the swarm without a quorum, and reboots whose end the plan does not wait for. A
     * swarm with one manager is reported only if it has autolock: no order could help it, and the plan's impact section
     * already shows the restart.
     */
    List<Diagnostic> check(TurnSequence sequence) {
        List<Diagnostic> diagnostics = new ArrayList<>();
        checkUnmonitoredReboots().ifPresent(diagnostics::add);
        PlannedQuorum quorum = observed;
        Set<Address> reported = new HashSet<>();
        for (Turn turn : sequence.batches().stream().flatMap(List::stream).toList()) {
            if (turn.kind() == Turn.Kind.RESTART && quorum.needs(turn.node()) && reported.add(turn.node())) {
                if (quorum.managers().size() == 1 || context.isExempt(Exemption.QUORUM)) {
                    checkUnlocking(quorum, turn.node()).ifPresent(diagnostics::add);
                } else {
                    diagnostics.add(lostQuorum(quorum, turn.node()));
                }
            }
            quorum = quorum.after(turn);
        }
        return diagnostics;
    }

    private boolean restartsManager(Turn turn) {
        boolean wasManager = context.valuesBefore(turn.node())
                .filter(values -> NodeSpec.of(values).isManager())
                .isPresent();
        return wasManager
                && graph.steps(turn.node()).stream()
                        .noneMatch(step -> step.has(Effect.DemotesNode.class) && graph.comesAfter(turn.first(), step));
    }

    /** Adds the turns in which a node becomes a manager, stops being one, or is unlocked. */
    private void addMembershipTurns(Address node) {
        NodeSteps steps = NodeSteps.of(graph, node);
        Optional<Node> demotion = steps.firstWith(Effect.DemotesNode.class);
        Optional<Node> addition = steps.first(step -> makesManager(step, node));
        boolean isReachable = observed.reachable().contains(node);
        if (demotion.isPresent() && addition.isPresent()) {
            replacements.add(new Turn(node, Turn.Kind.REPLACEMENT, demotion.get(), steps.backInService()));
        } else if (demotion.isPresent()) {
            Node last = steps.lastWith(Effect.EndsMembership.class).orElse(demotion.get());
            removals.add(new Turn(node, Turn.Kind.REMOVAL, demotion.get(), last));
        } else if (addition.isPresent() && isReachable) {
            adoptions.add(new Turn(node, Turn.Kind.RECOVERY, addition.get(), addition.get()));
        } else if (addition.isPresent()) {
            additions.add(new Turn(node, Turn.Kind.ADDITION, addition.get(), steps.backInService()));
        }
        for (Node step : steps.all()) {
            if (step.has(Effect.UnlocksNode.class) && !isReachable) {
                unlocks.add(new Turn(node, Turn.Kind.RECOVERY, step, step));
            }
        }
    }

    private static boolean makesManager(Node step, Address node) {
        return step.has(Effect.PromotesNode.class) || step.effects().contains(new Effect.JoinsSwarm(node, true));
    }

    /** Managers that do not respond go first, because they count against the quorum. Then come those left out of service, and canaries. */
    private Comparator<Turn> precedence() {
        Canaries canaries = new Canaries(context);
        return Comparator.comparing((Turn turn) -> responds(turn.node()))
                .thenComparing(turn -> !nodes.isRecovering(turn.node()))
                .thenComparingInt(turn -> canaries.rank(turn.node()));
    }

    /** The other managers still list a node whose host is stopped or does not answer. */
    private boolean responds(Address node) {
        return observed.reachable().contains(node)
                && NodeStanding.of(context, node).serves();
    }

    private boolean isOutOfService(Turn turn) {
        return !observed.reachable().contains(turn.node()) || nodes.isRecovering(turn.node());
    }

    /** The manager that initialized the swarm is usually its leader. If it restarts last, the others elect a leader only once. */
    private boolean isInitialManager(Turn turn) {
        return Cluster.initializedOn(context).equals(Optional.of(turn.node().host()));
    }

    /** Returns whether every restart would leave a quorum, if these turns came before it. */
    private boolean restartsKeepQuorumAfter(List<Turn> earlier) {
        PlannedQuorum quorum = observed;
        for (Turn turn : earlier) {
            quorum = quorum.after(turn);
        }
        return restarts.stream().map(Turn::node).noneMatch(quorum::needs);
    }

    /** A rebooted host is reachable long before its engine is a manager again, and only its node's steps wait for that. */
    private Optional<Diagnostic> checkUnmonitoredReboots() {
        List<Address> managers =
                restarts.stream().map(Turn::node).distinct().sorted().toList();
        String hosts = managers.stream()
                .filter(node -> !context.effects().has(node, Effect.ReturnsNode.class)
                        && !(context.change(node) instanceof Change.Create))
                .map(Address::host)
                .filter(host -> graph.steps(host).stream().anyMatch(step -> step.has(Effect.RestartsMachine.class)))
                .map(Address::toString)
                .collect(Collectors.joining(", "));
        if (hosts.isEmpty() || managers.size() == 1) {
            return Optional.empty();
        }
        String targets =
                managers.stream().map(node -> " -target='" + node + "'").collect(Collectors.joining());
        return Optional.of(Diagnostic.error(
                        "Several managers would be down at once",
                        "This plan reboots " + hosts
                                + ", but it excludes the steps that wait for each manager to return.")
                .withHint(
                        "To reboot them one at a time, run this command without -refresh=false: skep apply" + targets));
    }

    /**
     * Returns an error, with one exception. In a swarm of two managers, skep has always allowed a restart that comes
     * from adopting an engine or from a host setting, so that restart gets a warning.
     */
    private Diagnostic lostQuorum(PlannedQuorum quorum, Address node) {
        Diagnostic error = Diagnostic.error(
                        "The swarm would lose its quorum",
                        "The engine on " + node.label() + " would restart, and only "
                                + quorum.countReachableExcept(node) + " of "
                                + quorum.managers().size() + " managers would remain reachable.")
                .withHint(
                        quorum.reachable().equals(quorum.managers())
                                ? "Two managers need each other. Add a third, or first give one the role \"worker\"."
                                : "Bring the other managers back online first, or add a manager.");
        boolean isUpdate = context.change(node.engine()) instanceof Change.Update
                || context.change(node.host()) instanceof Change.Update;
        return quorum.managers().size() == 2 && !isUpdate && !context.isCommand()
                ? ClusterWarnings.QUORUM_LOST_IN_RESTART.insteadOf(error, node, Cluster.ADDRESS)
                : error;
    }

    /**
     * Without a quorum, no other manager can supply the unlock key. An apply may be given the key later than its plan.
     * A command has it now, or never.
     */
    private Optional<Diagnostic> checkUnlocking(PlannedQuorum quorum, Address node) {
        if (!Autolock.isEnabled(context) || context.isExempt(Exemption.UNLOCK_KEY)) {
            return Optional.empty();
        }
        return Optional.of(context.isCommand() ? lockedManagerError(quorum, node) : lockedManagerWarning(node));
    }

    private static Diagnostic lockedManagerError(PlannedQuorum quorum, Address node) {
        boolean isAlone = quorum.managers().size() == 1;
        return Diagnostic.error(
                        isAlone ? "The only manager would stay locked" : "A manager would stay locked",
                        "Nothing was changed: " + node.label()
                                + (isAlone ? " is the only manager" : " is needed for the quorum")
                                + " and would be locked after a restart, and "
                                + Autolock.KEY_VARIABLE + " is not set.")
                .with(
                        Autolock.printKey(node),
                        NextStep.manual("Store the key safely, and set " + Autolock.KEY_VARIABLE + " to it."));
    }

    private static Diagnostic lockedManagerWarning(Address node) {
        return ClusterWarnings.ONLY_MANAGER_LOCKED
                .about(
                        List.of(node, Cluster.ADDRESS),
                        "The manager " + node.label() + " will be locked after the restart.")
                .withHint("skep does not change its engine unless " + Autolock.KEY_VARIABLE
                        + " is set to the output of `docker swarm unlock-key -q` on that host.");
    }

    private static List<Turn> concat(List<Turn> first, List<Turn> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static List<Turn> sorted(List<Turn> turns, Comparator<Turn> order) {
        return turns.stream().sorted(order).toList();
    }
}
