package io.skep.cli.idle;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Adapts an ordering rule to {@link IdleStep}s. The rule sees the wrapped steps, so it orders idle steps as it would
 * order the real ones.
 */
record IdleRule(OrderRule rule) implements OrderRule {

    @Override
    public Stage stage() {
        return rule.stage();
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        return rule.apply(new UnwrappingGraph(graph), context);
    }

    private record UnwrappingGraph(StepGraph graph) implements StepGraph {
        @Override
        public List<Node> steps() {
            return graph.steps().stream().map(UnwrappingGraph::unwrap).toList();
        }

        @Override
        public List<Node> steps(Address address) {
            return graph.steps(address).stream().map(UnwrappingGraph::unwrap).toList();
        }

        @Override
        public void require(Node later, Node earlier) {
            graph.require(wrap(later), wrap(earlier));
        }

        @Override
        public boolean prefer(Node later, Node earlier) {
            return graph.prefer(wrap(later), wrap(earlier));
        }

        @Override
        public Predicate<Node> awaitedBy(Collection<Node> later) {
            return graph.awaitedBy(later);
        }

        @Override
        public void preferAll(Collection<Node> later, Node earlier) {
            graph.preferAll(later.stream().map(UnwrappingGraph::wrap).toList(), wrap(earlier));
        }

        @Override
        public boolean comesAfter(Node later, Node earlier) {
            return graph.comesAfter(wrap(later), wrap(earlier));
        }

        private static Node unwrap(Node node) {
            return new Node(node.id(), ((IdleStep) node.step()).step(), node.effects());
        }

        private static Node wrap(Node node) {
            return new Node(node.id(), new IdleStep(node.step()), node.effects());
        }
    }
}
