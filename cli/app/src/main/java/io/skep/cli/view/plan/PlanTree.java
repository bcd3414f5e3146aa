package io.skep.cli.view.plan;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Renders the changes of a plan as a tree. Each change appears under one of its dependencies that also changes, such as
 * an engine under its host. Resources to destroy are not included.
 */
final class PlanTree {
    private final AnsiStyle style;
    private final ChangeLineRenderer lineRenderer;
    private final StringBuilder out;
    private final Map<Address, Change> changes = new HashMap<>();
    private final SortedMap<Address, List<Address>> children = new TreeMap<>();

    private PlanTree(AnsiStyle style, ChangeLineRenderer lineRenderer, StringBuilder out) {
        this.style = style;
        this.lineRenderer = lineRenderer;
        this.out = out;
    }

    static void write(Plan plan, ResourceTypes types, List<Change> nonDestroying, AnsiStyle style, StringBuilder out) {
        new PlanTree(style, new ChangeLineRenderer(style, plan.metadata()), out).write(plan, types, nonDestroying);
    }

    private void write(Plan plan, ResourceTypes types, List<Change> nonDestroying) {
        nonDestroying.forEach(change -> changes.put(change.address(), change));
        List<Address> roots = new ArrayList<>();
        nonDestroying.stream().map(Change::address).sorted().forEach(address -> {
            Optional<Address> parent = findParent(address, plan);
            parent.ifPresentOrElse(
                    parentAddress -> children.computeIfAbsent(parentAddress, _ -> new ArrayList<>())
                            .add(address),
                    () -> roots.add(address));
        });
        types.byHeading(roots.stream().map(changes::get).toList())
                .values()
                .forEach(group -> group.forEach(change -> writeBranch(change.address(), "", "")));
    }

    /**
     * Returns the dependency to nest a resource under. Only dependencies that the plan changes are considered. Prefers
     * one with the same name, such as an engine's host, and otherwise returns the last one.
     */
    private Optional<Address> findParent(Address address, Plan plan) {
        SortedSet<Address> dependencies = Optional.ofNullable(plan.desired().get(address))
                .map(Resource::dependencies)
                .orElseGet(TreeSet::new);
        List<Address> changing =
                dependencies.stream().filter(changes::containsKey).toList();
        Optional<Address> sameName = changing.stream()
                .filter(dependency -> dependency.as(address.kind()).equals(address))
                .findFirst();
        return sameName.or(() -> changing.stream().reduce((_, last) -> last));
    }

    private void writeBranch(Address address, String indent, String connector) {
        Change change = changes.get(address);
        if (change != null) {
            out.append(style.faint(indent + connector))
                    .append(lineRenderer.render(change).strip())
                    .append('\n');
        }
        List<Address> childAddresses = children.getOrDefault(address, List.of());
        String childIndent = connector.isEmpty() ? indent : indent + (connector.startsWith("└") ? "   " : "│  ");
        for (Address child : childAddresses) {
            writeBranch(child, childIndent, child.equals(childAddresses.getLast()) ? "└─ " : "├─ ");
        }
    }
}
