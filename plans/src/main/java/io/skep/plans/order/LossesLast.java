package io.skep.plans.order;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;
import java.util.function.Predicate;

/**
 * Guarantee 22: what is lost for good goes after everything that the plan creates or changes, unless one of those steps waits for it.
 *
 * <p>For example, a plan that drops {@code volume.old} and adds {@code service.new} erases the volume only once the service runs. A host
 * that is replaced loses its machine earlier, because its successor waits for that.
 */
public final class LossesLast implements OrderRule {

    /** Beyond this, the other losses wait for the first one, which keeps the plan small. */
    private static final int MAX_EDGES = 1000;

    @Override
    public Stage stage() {
        return Stage.LOSSES;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Node> building = graph.steps().stream()
                .filter(node -> context.change(node.step().address()).builds())
                .toList();
        Predicate<Node> isAwaited = graph.awaitedBy(building);
        List<Node> lastBuilding = building.stream().filter(isAwaited.negate()).toList();
        List<Node> losses = graph.steps().stream()
                .filter(node ->
                        node.isLoss() && !context.change(node.step().address()).builds())
                .filter(isAwaited.negate())
                .toList();
        if ((long) losses.size() * lastBuilding.size() <= MAX_EDGES) {
            lastBuilding.forEach(step -> graph.preferAll(losses, step));
        } else {
            Node first = losses.stream()
                    .filter(loss -> losses.stream().noneMatch(graph.awaitedBy(List.of(loss))))
                    .findFirst()
                    .orElseThrow();
            lastBuilding.forEach(step -> graph.prefer(first, step));
            graph.preferAll(losses, first);
        }
        return List.of();
    }
}
