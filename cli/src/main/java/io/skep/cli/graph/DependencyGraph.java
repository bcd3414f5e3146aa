package io.skep.cli.graph;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlannedStep;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A directed graph of resources or plan steps, ready to be rendered. Immutable. The same input always produces the same
 * order.
 *
 * @param boxes the label of each node, by ID
 * @param arrows the edges, each from a dependent to its dependency
 */
public record DependencyGraph(SortedMap<String, String> boxes, List<Arrow> arrows) {
    public DependencyGraph {
        boxes = new TreeMap<>(boxes);
        arrows = List.copyOf(arrows);
    }

    /** An edge from a dependent to its dependency, by node ID. */
    public record Arrow(String from, String to) {}

    /** Returns the graph of a topology's resources and their dependencies. */
    public static DependencyGraph of(SortedMap<Address, Resource> resources) {
        TreeMap<String, String> boxes = new TreeMap<>();
        List<Arrow> arrows = new ArrayList<>();
        resources.forEach((address, resource) -> {
            boxes.put(address.toString(), address.toString());
            resource.needs().stream()
                    .filter(need -> resources.containsKey(need))
                    .forEach(need -> arrows.add(new Arrow(address.toString(), need.toString())));
        });
        return new DependencyGraph(boxes, arrows);
    }

    /** Returns the graph of a plan's steps and their ordering. Edges that are implied by other edges are omitted. */
    public static DependencyGraph of(Plan plan) {
        TreeMap<String, String> boxes = new TreeMap<>();
        List<Arrow> arrows = new ArrayList<>();
        for (PlannedStep step : plan.steps()) {
            boxes.put(step.id(), step.step().title());
            step.after().forEach(earlier -> arrows.add(new Arrow(step.id(), earlier)));
        }
        return new DependencyGraph(boxes, arrows);
    }
}
