package io.skep.swarm.fake;

import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.FakePlanContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A step graph for tests. The steps of each resource run in sequence, as they do in a graph that the planner builds.
 */
public final class TestStepGraph implements StepGraph {

    private final List<Node> nodes = new ArrayList<>();

    private final Map<String, Set<String>> dependencies = new HashMap<>();

    public TestStepGraph with(List<? extends Step> steps) {
        Node last = null;
        for (Step step : steps) {
            Node node = new Node(step.address() + ":" + step.getClass().getSimpleName(), step, List.of());
            nodes.add(node);
            if (last != null) {
                require(node, last);
            }
            last = node;
        }
        return this;
    }

    /** Adds an edge, as a dependency between two resources does. Both are step IDs. */
    public TestStepGraph withEdge(String earlier, String later) {
        require(findNode(later), findNode(earlier));
        return this;
    }

    public List<Diagnostic> applyRules(FakePlanContext context, OrderRule... rules) {
        nodes.replaceAll(node -> new Node(node.id(), node.step(), node.step().effects(context)));
        context.withEffects(
                nodes.stream().flatMap(node -> node.effects().stream()).toList());
        List<Diagnostic> diagnostics = new ArrayList<>();
        for (OrderRule rule :
                Stream.of(rules).sorted(Comparator.comparing(OrderRule::stage)).toList()) {
            diagnostics.addAll(rule.apply(this, context));
        }
        return diagnostics;
    }

    /** Returns whether {@code later} depends on {@code earlier}. Both are step IDs such as {@code node.a:JoinNode}. */
    public boolean isOrdered(String earlier, String later) {
        return comesAfter(findNode(later), findNode(earlier));
    }

    /** Returns a sequential execution order that always picks the smallest step ID that is ready. */
    public List<String> sequentialOrder() {
        List<String> order = new ArrayList<>();
        TreeSet<String> remaining = new TreeSet<>();
        nodes.forEach(node -> remaining.add(node.id()));
        while (!remaining.isEmpty()) {
            String next = remaining.stream()
                    .filter(id ->
                            dependencies.getOrDefault(id, Set.of()).stream().noneMatch(remaining::contains))
                    .findFirst()
                    .orElseThrow();
            remaining.remove(next);
            order.add(next);
        }
        return order;
    }

    private Node findNode(String id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    @Override
    public List<Node> steps() {
        return List.copyOf(nodes);
    }

    @Override
    public List<Node> steps(Address address) {
        return nodes.stream()
                .filter(node -> node.step().address().equals(address))
                .toList();
    }

    @Override
    public void require(Node later, Node earlier) {
        if (!prefer(later, earlier)) {
            throw new AssertionError("dependency cycle: " + later.id() + " after " + earlier.id());
        }
    }

    @Override
    public boolean prefer(Node later, Node earlier) {
        if (later.id().equals(earlier.id()) || comesAfter(/* later= */ earlier, /* earlier= */ later)) {
            return false;
        }
        dependencies.computeIfAbsent(later.id(), _ -> new HashSet<>()).add(earlier.id());
        return true;
    }

    @Override
    public boolean comesAfter(Node later, Node earlier) {
        return dependencies.getOrDefault(later.id(), Set.of()).stream()
                .anyMatch(id -> id.equals(earlier.id()) || comesAfter(findNode(id), earlier));
    }
}
