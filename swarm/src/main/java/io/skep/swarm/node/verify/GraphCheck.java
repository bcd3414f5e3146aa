package io.skep.swarm.node.verify;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Exemption;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.swarm.manager.NodeStanding;
import io.skep.swarm.manager.settings.SwarmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Double-checks the finished graph, and refuses the plan if the executor could run its steps in an order that breaks
 * one of these guarantees:
 *
 * <ul>
 *   <li>The managers keep their quorum (guarantee 4).
 *   <li>At most {@code upgrade.batch} nodes are out of service at once (guarantee 13).
 *   <li>Nothing is lost for good until the plan's creations and updates have succeeded (guarantee 22).
 * </ul>
 *
 * <p>It shares no code with the rules that add the edges, so it also catches their mistakes.
 */
public final class GraphCheck implements OrderRule {

    private static final int MAX_LISTED = 5;
    private static final String SPLIT = "Split the edit into two applies, or use -target to apply a part of it first.";

    @Override
    public Stage stage() {
        return Stage.VERIFICATION;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        if (context.isExempt(Exemption.DISASTER)) {
            return List.of();
        }
        List<Diagnostic> errors = new ArrayList<>();
        List<Span> outages = Span.outages(graph);
        new QuorumCheck(graph, context)
                .findViolation(outages)
                .map(GraphCheck::quorumError)
                .ifPresent(errors::add);
        exceededBatch(outages, context).map(GraphCheck::batchError).ifPresent(errors::add);
        earlyLoss(graph, context).map(GraphCheck::lossError).ifPresent(errors::add);
        return errors;
    }

    private static Diagnostic quorumError(String violation) {
        return Diagnostic.error("The swarm would lose its quorum", violation)
                .withHint("Bring all managers back online, or add a manager first."
                        + " If all respond, change them in separate applies.");
    }

    private static Diagnostic batchError(String violation) {
        return Diagnostic.error("Several nodes would be out of service at once", violation)
                .withHint(SPLIT);
    }

    private static Diagnostic lossError(String violation) {
        return Diagnostic.error("Something would be lost too early", violation).withHint(SPLIT);
    }

    /**
     * Describes a violation of {@code upgrade.batch}. Only nodes that are in service before and after the apply count.
     * One of them that is silent is down all the time, unless the plan replaces its host.
     */
    private static Optional<String> exceededBatch(List<Span> outages, PlanContext context) {
        List<Span> counted = outages.stream()
                .filter(outage -> servesBeforeAndAfter(outage.node(), context))
                .filter(outage -> !context.reachability(outage.node().host()).isSilent())
                .toList();
        List<Address> silent = context.awaitedHosts().stream()
                .map(Address::node)
                .filter(node -> servesBeforeAndAfter(node, context))
                .toList();
        if (counted.isEmpty() || counted.size() + silent.size() < 2) {
            return Optional.empty();
        }
        long batch = SwarmSpec.desired(context).upgrade().batch();
        // A command cannot wait for silent nodes, so it may go on with one node at a time.
        long allowed = context.isCommand() ? Math.max(batch, silent.size() + 1L) : batch;
        int concurrent = Concurrency.of(counted) + silent.size();
        List<String> names = Stream.concat(counted.stream().map(Span::node), silent.stream())
                .map(Address::label)
                .distinct()
                .toList();
        if (Math.min(concurrent, names.size()) <= allowed) {
            return Optional.empty();
        }
        return Optional.of(concurrent + " of the nodes " + Wording.list(names, MAX_LISTED)
                + " could be down together, but upgrade.batch is " + batch + ".");
    }

    private static boolean servesBeforeAndAfter(Address node, PlanContext context) {
        return NodeStanding.of(context, node).isInService()
                && !(context.change(node.host()) instanceof Change.Create)
                && context.desiredAddresses(Kinds.NODE).contains(node);
    }

    /**
     * Describes a loss, such as the deletion of a host, that does not wait for all steps that create or update
     * something. A loss is exempt if one of those steps waits for it, as when a new host needs the old one's name.
     */
    private static Optional<String> earlyLoss(StepGraph graph, PlanContext context) {
        Predicate<Node> builds = step -> context.change(step.step().address()).builds();
        List<Node> building = graph.steps().stream().filter(builds).toList();
        if (building.isEmpty()) {
            return Optional.empty();
        }
        Predicate<Node> isNeededGone = graph.awaitedBy(building);
        for (Node loss : graph.steps()) {
            if (loss.isLoss() && !builds.test(loss) && !isNeededGone.test(loss)) {
                Optional<Node> unfinished = building.stream()
                        .filter(graph.awaitedBy(List.of(loss)).negate())
                        .findFirst();
                if (unfinished.isPresent()) {
                    return Optional.of(
                            quote(loss) + " could run before " + quote(unfinished.get()) + " has succeeded.");
                }
            }
        }
        return Optional.empty();
    }

    private static String quote(Node step) {
        return "\"" + step.step().title() + "\"";
    }
}
