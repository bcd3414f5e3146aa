package io.skep.swarm.node.verify;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.Exemption;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.NodeStanding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that only one manager at a time restarts, joins or leaves, and that none restarts or leaves while the quorum
 * needs it (guarantee 4). It sorts the managers' changes, and replays them on the managers that the refresh found.
 *
 * <p>For example, of the managers m1, m2 and m3, m3 is down. A restart of m1 would leave one of three reachable, which
 * is a violation. If m4 and m5 join first, it leaves three of five, which is none.
 */
final class QuorumCheck {

    private final StepGraph graph;
    private final PlanContext context;
    private final Set<Address> managers = new TreeSet<>();
    private final Set<Address> reachable = new TreeSet<>();

    QuorumCheck(StepGraph graph, PlanContext context) {
        this.graph = graph;
        this.context = context;
        for (Address node : context.addresses(Kinds.NODE)) {
            if (context.observed(node) instanceof Observed.Present present
                    && NodeSpec.of(present.values()).isManager()) {
                managers.add(node);
                if (NodeStanding.of(context, node).canServe() || isBroughtBack(node)) {
                    reachable.add(node);
                }
            }
        }
    }

    /** Returns a sentence that says how the plan could cost the quorum, or empty if it cannot. */
    Optional<String> findViolation(List<Span> outages) {
        List<Span> changes = new ArrayList<>(membershipChanges());
        outages.stream().filter(this::restartsManager).forEach(changes::add);
        return findOverlap(changes)
                .or(() -> context.isExempt(Exemption.QUORUM) ? Optional.empty() : replay(inOrder(changes)));
    }

    private static Optional<String> findOverlap(List<Span> changes) {
        for (Span one : changes) {
            for (Span other : changes) {
                if (!one.node().equals(other.node()) && !one.follows(other) && !other.follows(one)) {
                    return Optional.of("The managers " + one.node().label() + " and "
                            + other.node().label() + " could change at once.");
                }
            }
        }
        return Optional.empty();
    }

    private static List<Span> inOrder(List<Span> changes) {
        return changes.stream()
                .sorted(Comparator.comparingLong(change -> countPredecessors(change, changes)))
                .toList();
    }

    private static long countPredecessors(Span change, List<Span> changes) {
        return changes.stream().filter(change::follows).count();
    }

    /** Returns whether the plan starts or unlocks a manager that is down, and keeps that manager in the swarm. */
    private boolean isBroughtBack(Address node) {
        PlanEffects effects = context.effects();
        return !effects.has(node, Effect.EndsMembership.class)
                && (effects.has(node, Effect.UnlocksNode.class)
                        || effects.has(node.host(), Effect.StartsEngine.class)
                        || effects.has(node.host(), Effect.StartsMachine.class));
    }

    private List<Span> membershipChanges() {
        List<Span> changes = new ArrayList<>();
        for (Node step : graph.steps()) {
            for (Effect effect : step.effects()) {
                Address node = effect.subject();
                boolean joins = effect instanceof Effect.PromotesNode
                        || (effect instanceof Effect.JoinsSwarm join && join.manager());
                boolean isNew = !reachable.contains(node) || context.effects().has(node, Effect.DemotesNode.class);
                if (effect instanceof Effect.DemotesNode || (joins && isNew)) {
                    changes.add(Span.of(graph, node, effect, step, step));
                }
            }
        }
        return changes;
    }

    private boolean restartsManager(Span outage) {
        return managers.contains(outage.node())
                && graph.steps(outage.node()).stream()
                        .filter(outage.beforeStart())
                        .noneMatch(step -> step.has(Effect.DemotesNode.class));
    }

    /**
     * Applies the changes in order to {@link #managers} and {@link #reachable}, and describes one that costs the
     * quorum.
     */
    private Optional<String> replay(List<Span> changes) {
        Optional<String> earlyDemotion = Optional.empty();
        for (Span change : changes) {
            Address node = change.node();
            boolean hadQuorum = hasQuorum(reachable.size());
            if (change.cause() instanceof Effect.DemotesNode) {
                managers.remove(node);
                reachable.remove(node);
                if (hadQuorum && !hasQuorum(reachable.size()) && earlyDemotion.isEmpty()) {
                    earlyDemotion = Optional.of(
                            "The other managers would have no quorum once " + node.label() + " is demoted.");
                }
            } else if (change.cause() instanceof Effect.PromotesNode || change.cause() instanceof Effect.JoinsSwarm) {
                managers.add(node);
                reachable.add(node);
            } else if (change.cause() instanceof Effect.StopsMachine) {
                reachable.remove(node);
                if (hadQuorum && !hasQuorum(reachable.size())) {
                    return Optional.of("The other managers would have no quorum once " + node.label() + " is off.");
                }
            } else if (hadQuorum && restartLosesQuorum(node)) {
                return Optional.of("The other managers would have no quorum while " + node.label() + " restarts.");
            }
        }
        // A demotion is too early only if the plan ends with a quorum. Otherwise no order of the steps would keep the
        // quorum: either the plan dissolves the swarm, or the demotion's step will refuse to run.
        return hasQuorum(reachable.size()) ? earlyDemotion : Optional.empty();
    }

    /**
     * Swarms of one or two managers are exempt, because no order keeps their quorum through a restart. The plan warns
     * instead.
     */
    private boolean restartLosesQuorum(Address node) {
        return managers.size() > 2 && reachable.contains(node) && !hasQuorum(reachable.size() - 1);
    }

    private boolean hasQuorum(int responding) {
        return responding > managers.size() / 2;
    }
}
