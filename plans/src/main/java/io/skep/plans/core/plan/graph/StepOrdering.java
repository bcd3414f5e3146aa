package io.skep.plans.core.plan.graph;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies the ordering rules and checks to a graph of steps. Every plan gets its order here.
 *
 * @param rules sorted by their stages
 * @param ignored diagnostics that do not count for this plan
 */
public record StepOrdering(List<OrderRule> rules, PlanContext context, List<Diagnostic> ignored) {

    /** Returns the steps of a command in topological order. None of them starts or completes a change. */
    public List<PlannedStep> orderSequences(List<List<StepGraph.Node>> sequences, Diagnostics diagnostics) {
        DefaultStepGraph graph = new DefaultStepGraph();
        for (List<StepGraph.Node> sequence : sequences) {
            sequence.forEach(graph::add);
            for (int index = 1; index < sequence.size(); index++) {
                graph.addEdgeUnchecked(sequence.get(index), sequence.get(index - 1));
            }
        }
        return order(graph, diagnostics).stream()
                .map(node -> new PlannedStep(
                        node.id(),
                        node.step(),
                        graph.predecessorIds(node),
                        /* completesChange= */ false,
                        ResourceStatus.SETTLED,
                        node.effects()))
                .toList();
    }

    /** Returns the steps in topological order, and adds the rules' errors and warnings. */
    public List<StepGraph.Node> order(DefaultStepGraph graph, Diagnostics diagnostics) {
        // The order omits the steps that a cycle blocks. The rules run only if there is no cycle.
        if (graph.topologicalOrder().size() == graph.steps().size()) {
            for (OrderRule rule : rules) {
                if (rule.stage() != OrderRule.Stage.VERIFICATION || !diagnostics.hasErrors()) {
                    rule.apply(graph, context).stream()
                            .filter(found -> !ignored.contains(found))
                            .forEach(diagnostics::add);
                }
            }
        }

        List<StepGraph.Node> ordered = graph.topologicalOrder();
        if (ordered.size() < graph.steps().size()) {
            diagnostics.add(stepCycleError(graph, ordered));
        } else if (!graph.conflicts().isEmpty() && !diagnostics.hasErrors()) {
            diagnostics.add(conflictError(graph.conflicts().getFirst()));
        }
        return ordered;
    }

    private static Diagnostic conflictError(DefaultStepGraph.Conflict conflict) {
        return Diagnostic.error(
                        "Steps cannot be ordered",
                        "\"" + conflict.later().step().title() + "\" must come after \""
                                + conflict.earlier().step().title() + "\", which itself has to wait for it.")
                .withHint("Split the change into two applies: first remove, then add.");
    }

    private static Diagnostic stepCycleError(DefaultStepGraph graph, List<StepGraph.Node> ordered) {
        Set<String> orderedIds = ordered.stream().map(StepGraph.Node::id).collect(Collectors.toSet());
        String blocked = graph.steps().stream()
                .filter(node -> !orderedIds.contains(node.id()))
                .limit(10)
                .map(StepGraph.Node::id)
                .collect(Collectors.joining(", "));
        return Diagnostic.error("Cycle in the order of steps", "These steps can never start: " + blocked + ".")
                .withHint("Split the change into two applies: first remove, then add.");
    }
}
