package io.skep.plans.provider;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Orders providers' resources as Terraform does, where their direct dependencies are not enough. There are two rules:
 *
 * <ul>
 * <li>If A depends on B and B on C, A waits for C even if B does not change.
 * <li>An object is destroyed before its dependencies are updated or destroyed.
 * </ul>
 */
public final class ProviderOrder implements OrderRule {
    @Override
    public Stage stage() {
        return Stage.PROVIDERS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (Node node : graph.steps()) {
            Address address = node.step().address();
            if (node.step() instanceof ApplyObject || node.step() instanceof ReadData) {
                changedDependencies(graph, address, context::dependencies)
                        .filter(earlier -> !(earlier.step() instanceof DestroyObject))
                        .forEach(earlier -> graph.prefer(node, earlier));
            }
        }
        for (Node node : graph.steps()) {
            if (node.step() instanceof DestroyObject(Address address)) {
                List<Node> later = changedDependencies(graph, address, context::storedDependencies)
                        .filter(step -> step.step() instanceof DestroyObject
                                || (step.step() instanceof ApplyObject apply && !apply.creates()))
                        .toList();
                if (!later.isEmpty()) {
                    graph.preferAll(later, node);
                }
            }
        }
        return List.of();
    }

    /**
     * Returns the steps of the nearest changed dependencies. Follows each path through providers' resources, and stops
     * at the first resource that has steps.
     */
    private static Stream<Node> changedDependencies(
            StepGraph graph, Address start, Function<Address, SortedSet<Address>> dependencies) {
        List<Node> steps = new ArrayList<>();
        Set<Address> seen = new HashSet<>();
        Deque<Address> queue = new ArrayDeque<>(dependencies.apply(start));
        while (!queue.isEmpty()) {
            Address next = queue.remove();
            if (Kinds.isFromProvider(next.kind()) && seen.add(next)) {
                steps.addAll(graph.steps(next));
                if (graph.steps(next).isEmpty()) {
                    queue.addAll(dependencies.apply(next));
                }
            }
        }
        return steps.stream();
    }
}
