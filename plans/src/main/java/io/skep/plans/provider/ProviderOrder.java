package io.skep.plans.provider;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Traversal;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Predicate;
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
        Predicate<Address> isFromProvider = address -> Kinds.isFromProvider(address.kind());
        Set<Address> reached = Traversal.from(
                dependencies.apply(start),
                next -> isFromProvider.test(next) && graph.steps(next).isEmpty() ? dependencies.apply(next) : Set.of());
        return reached.stream().filter(isFromProvider).flatMap(address -> graph.steps(address).stream());
    }
}
