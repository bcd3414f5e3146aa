package io.skep.swarm.verify;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.ObservedNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Guarantee 4: only one manager at a time restarts, joins or leaves, and none does so at a moment when the quorum needs it. */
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
                if (ObservedNode.of(present.values()).isWorking() || isBroughtBack(node)) {
                    reachable.add(node);
                }
            }
        }
    }

    /** Returns what breaks the guarantee, as a sentence. */
    Optional<String> findViolation(List<Span> outages) {
        List<Span> changes = new ArrayList<>(membershipChanges());
        outages.stream().filter(this::restartsManager).forEach(changes::add);
        for (Span one : changes) {
            for (Span other : changes) {
                if (!one.node().equals(other.node()) && !one.follows(other) && !other.follows(one)) {
                    return Optional.of("The managers " + one.node().label() + " and "
                            + other.node().label() + " could change at once.");
                }
            }
        }
        return replay(changes.stream()
                .sorted(Comparator.comparingLong(
                        span -> changes.stream().filter(span::follows).count()))
                .toList());
    }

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

    /** A swarm of one or two managers cannot keep its quorum through a restart in any order, so that is for the plan to warn of. */
    private Optional<String> replay(List<Span> changes) {
        Optional<String> early = Optional.empty();
        for (Span change : changes) {
            Address node = change.node();
            boolean hadQuorum = hasQuorum(reachable.size());
            if (change.cause() instanceof Effect.DemotesNode) {
                managers.remove(node);
                reachable.remove(node);
                if (hadQuorum && !hasQuorum(reachable.size()) && early.isEmpty()) {
                    early = Optional.of(
                            "The other managers would have no quorum once " + node.label() + " is demoted.");
                }
            } else if (change.cause() instanceof Effect.PromotesNode || change.cause() instanceof Effect.JoinsSwarm) {
                managers.add(node);
                reachable.add(node);
            } else if (hadQuorum
                    && managers.size() > 2
                    && reachable.contains(node)
                    && !hasQuorum(reachable.size() - 1)) {
                return Optional.of("The other managers would have no quorum while " + node.label() + " restarts.");
            }
        }
        // Without a quorum at the end, the plan dissolves the swarm, or the demotion itself will refuse.
        return early.filter(_ -> hasQuorum(reachable.size()));
    }

    private boolean hasQuorum(int responding) {
        return responding > managers.size() / 2;
    }
}
