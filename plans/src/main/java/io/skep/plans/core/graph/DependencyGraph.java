package io.skep.plans.core.graph;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A directed graph of resources or plan steps, ready to be rendered. Immutable. The same input always produces the same
 * order.
 *
 * @param nodes the label of each node, by ID
 * @param edges the edges, each from a dependent to its dependency
 */
public record DependencyGraph(SortedMap<String, String> nodes, List<Edge> edges) {
    public DependencyGraph {
        nodes = new TreeMap<>(nodes);
        edges = List.copyOf(edges);
    }

    /** An edge from a dependent to its dependency, by node ID. */
    public record Edge(String from, String to) {}

    /** Returns the graph of a topology's resources and their dependencies. */
    public static DependencyGraph of(SortedMap<Address, Resource> resources) {
        TreeMap<String, String> nodes = new TreeMap<>();
        List<Edge> edges = new ArrayList<>();
        resources.forEach((address, resource) -> {
            nodes.put(address.toString(), address.toString());
            resource.dependencies().stream()
                    .filter(dependency -> resources.containsKey(dependency))
                    .forEach(dependency -> edges.add(new Edge(address.toString(), dependency.toString())));
        });
        return new DependencyGraph(nodes, edges);
    }

    /** Returns the graph of a plan's steps and their ordering. Edges that are implied by other edges are omitted. */
    public static DependencyGraph of(Plan plan) {
        TreeMap<String, String> nodes = new TreeMap<>();
        List<Edge> edges = new ArrayList<>();
        for (PlannedStep step : plan.steps()) {
            nodes.put(step.id(), step.step().title());
            step.predecessors().forEach(predecessor -> edges.add(new Edge(step.id(), predecessor)));
        }
        return new DependencyGraph(nodes, edges);
    }
}
