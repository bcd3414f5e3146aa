package io.skep.plans.order;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;
import java.util.function.Predicate;

/**
 * Orders irreversible steps, such as erasing a volume or deleting a machine, after everything that the plan creates or
 * changes (guarantee 22). If an earlier step fails, nothing is lost yet.
 *
 * <p>For example, a plan that drops {@code volume.old} and adds {@code service.new} erases the volume only once the
 * service runs. The exception is a loss that another step waits for: a replaced host loses its machine early, because
 * its successor needs that.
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
        Predicate<Node> builds = node -> context.change(node.step().address()).builds();
        List<Node> building = graph.steps().stream().filter(builds).toList();
        Predicate<Node> isNotAwaited = graph.awaitedBy(building).negate();
        List<Node> lastBuilding = building.stream().filter(isNotAwaited).toList();
        List<Node> losses = graph.steps().stream()
                .filter(Node::isLoss)
                .filter(builds.negate())
                .filter(isNotAwaited)
                .toList();

        if ((long) losses.size() * lastBuilding.size() <= MAX_EDGES) {
            lastBuilding.forEach(step -> graph.preferAll(losses, step));
        } else {
            Node first = firstOf(losses, graph);
            lastBuilding.forEach(step -> graph.prefer(first, step));
            graph.preferAll(losses, first);
        }
        return List.of();
    }

    /** Returns a loss that waits for none of the others. */
    private static Node firstOf(List<Node> losses, StepGraph graph) {
        for (Node loss : losses) {
            if (losses.stream().noneMatch(graph.awaitedBy(List.of(loss)))) {
                return loss;
            }
        }
        throw new IllegalStateException("the losses wait for each other");
    }
}
