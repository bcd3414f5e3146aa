package io.skep.swarm.node.outage;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.Exemption;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.image.ArchiveLoads;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.NodeStanding;
import io.skep.swarm.manager.settings.SwarmSpec;
import io.skep.swarm.node.model.EngineOutage;
import io.skep.swarm.warning.ClusterWarnings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the changes that would take more out of service than the swarm can spare while hosts are silent. A silent node
 * counts against {@code upgrade.batch}, unless it is drained, and a silent manager against the quorum.
 *
 * <p>For example, m3 of three managers is silent. No engine restarts, no node is replaced, and neither m1 nor m2 leaves.
 * With {@code batch = 2}, the workers still take their turns, one at a time.
 */
final class UnbearableOutages {
    private final StepGraph graph;
    private final PlanContext context;
    private final PlanEffects effects;
    private final SortedMap<Address, String> deferred = new TreeMap<>();

    private UnbearableOutages(StepGraph graph, PlanContext context) {
        this.graph = graph;
        this.context = context;
        this.effects = context.effects();
    }

    /** Returns the resources whose changes must wait, each with the reason. */
    static Map<Address, String> find(StepGraph graph, PlanContext context) {
        return new UnbearableOutages(graph, context).find();
    }

    /** Returns how many nodes that answer may be out of service at once. */
    static long remainingBatch(PlanContext context) {
        return SwarmSpec.desired(context).upgrade().batch()
                - silentNodesInService(context).size();
    }

    /** Returns the hazard of restarts for which silent nodes leave no room. An apply has deferred them, and a command cannot. */
    static Optional<Diagnostic> warnOfFullBatch(PlanContext context, List<Turn> restarts) {
        List<Address> nodes = restarts.stream()
                .map(Turn::node)
                .filter(node -> NodeStanding.of(context, node).isInService()
                        && !context.reachability(node.host()).isSilent())
                .toList();
        if (nodes.isEmpty() || remainingBatch(context) >= 1) {
            return Optional.empty();
        }
        Diagnostic hazard = ClusterWarnings.BATCH_EXCEEDED.about(
                nodes,
                "There is no answer from " + names(silentNodesInService(context)) + ". The restart of " + names(nodes)
                        + " takes one more node out of service than that, and upgrade.batch is "
                        + SwarmSpec.desired(context).upgrade().batch() + ".");
        // The restart of a node that runs no tasks any more is a repair.
        boolean stopsTasks =
                nodes.stream().anyMatch(node -> NodeStanding.of(context, node).serves());
        return Optional.of(stopsTasks && !context.isExempt(Exemption.MISSING_TASKS) ? hazard : hazard.withoutRefusal());
    }

    private static List<Address> silentNodesInService(PlanContext context) {
        return context.awaitedHosts().stream()
                .map(Address::node)
                .filter(node -> NodeStanding.of(context, node).isInService()
                        && context.spec(node).isPresent())
                .toList();
    }

    private Map<Address, String> find() {
        PlannedQuorum quorum = strongestQuorum();
        List<Address> answering = context.addresses(Kinds.NODE).stream()
                .filter(node -> !context.reachability(node.host()).isSilent())
                .toList();
        for (Address node : answering) {
            if (goesDownAndReturns(node)) {
                whyNoOutage(node, quorum).ifPresent(reason -> deferOutage(node, reason));
            }
        }
        deferDemotions(answering, quorum);
        return deferred;
    }

    /** Returns the managers once the plan has added the new ones and removed the unreachable ones, which can come first. */
    private PlannedQuorum strongestQuorum() {
        PlannedQuorum quorum = PlannedQuorum.observed(context);
        for (Address node : context.addresses(Kinds.NODE)) {
            if (becomesManager(node) || effects.has(node, Effect.UnlocksNode.class)) {
                quorum = quorum.with(node);
            } else if (effects.has(node, Effect.DemotesNode.class)
                    && !quorum.reachable().contains(node)) {
                quorum = quorum.without(node);
            }
        }
        return quorum;
    }

    private boolean becomesManager(Address node) {
        return effects.has(node, Effect.PromotesNode.class)
                || effects.on(node, Effect.JoinsSwarm.class).stream().anyMatch(Effect.JoinsSwarm::manager);
    }

    private boolean goesDownAndReturns(Address node) {
        boolean goesDown = effects.has(node.host(), Effect.EngineDown.class)
                || graph.steps(node).stream().anyMatch(NodeSteps::drainsForOutage);
        return goesDown
                && NodeStanding.of(context, node).isMember()
                && context.spec(node).isPresent();
    }

    private Optional<String> whyNoOutage(Address node, PlannedQuorum quorum) {
        if (quorum.needs(node) && !silentManagers(quorum).isEmpty()) {
            return Optional.of(quorumReason(node, quorum));
        } else if (!NodeStanding.of(context, node).isInService()) {
            return Optional.empty();
        } else if (remainingBatch(context) < 1) {
            return Optional.of(
                    "it takes " + node.label() + " out of service, and upgrade.batch allows no more nodes to be"
                            + " down while there is no answer from " + names(silentNodesInService(context)));
        }
        Canaries canaries = new Canaries(context);
        return context.awaitedHosts().stream()
                .filter(host -> canaries.rank(host.node()) < canaries.rank(node) && context.isDeferred(host.engine()))
                .findFirst()
                .map(canary -> "the canary " + canary.label() + " must go first, and it does not answer");
    }

    /** The node's own steps only follow from a change to its engine or machine, so that change is the one that waits. */
    private void deferOutage(Address node, String reason) {
        Set<Address> causes = new TreeSet<>();
        graph.steps().stream()
                .filter(step -> step.effects().stream()
                        .anyMatch(effect -> effect instanceof Effect.EngineDown
                                && effect.subject().equals(node.host())))
                .forEach(step -> causes.add(step.step().address()));
        Stream.of(node.host(), node.engine())
                .filter(part -> context.change(part) instanceof Change.Replace
                        || EngineOutage.describe(context.change(part)).isPresent())
                .forEach(causes::add);
        if (causes.isEmpty()) {
            causes.add(node);
        }
        causes.forEach(cause -> deferred.put(cause, reason));
        if (causes.contains(node.engine()) && ArchiveLoads.arePartOf(context.change(node.engine()))) {
            deferPreloadedRollouts(node);
        }
    }

    /** An engine's change is deferred as a whole, so its node would reject the tasks of an image that it has yet to load. */
    private void deferPreloadedRollouts(Address node) {
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            if (ArchiveLoads.mayBeNeededBy(context.change(service))) {
                deferred.putIfAbsent(
                        service, "its image may be in an archive that " + node.engine() + " has yet to load");
            }
        }
    }

    private void deferDemotions(List<Address> nodes, PlannedQuorum start) {
        PlannedQuorum quorum = start;
        for (Address node : nodes) {
            if (!effects.has(node, Effect.DemotesNode.class) || becomesManager(node)) {
                continue;
            }
            if (quorum.without(node).holds() || silentManagers(quorum).isEmpty()) {
                quorum = quorum.without(node);
            } else {
                deferred.putIfAbsent(node, quorumReason(node, quorum));
            }
        }
    }

    private List<Address> silentManagers(PlannedQuorum quorum) {
        return context.awaitedHosts().stream()
                .map(Address::node)
                .filter(quorum.managers()::contains)
                .toList();
    }

    private String quorumReason(Address node, PlannedQuorum quorum) {
        return "the quorum needs " + node.label() + " while there is no answer from " + names(silentManagers(quorum));
    }

    static String names(List<Address> nodes) {
        return nodes.stream().map(Address::label).collect(Collectors.joining(", "));
    }
}
