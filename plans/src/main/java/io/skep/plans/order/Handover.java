package io.skep.plans.order;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A pair of steps that must run in order, because one resource gives up something that another resource takes.
 *
 * <p>That something is a <em>claim</em>, such as a name or a port, written as any string. If a plan removes {@code
 * service.old} and adds {@code service.new}, and both claim port 80, the removal must come first. Otherwise the new
 * resource could not be created, or would be destroyed along with the old one.
 *
 * @param release the step after which the first resource is gone
 * @param taking the step that creates or changes the second
 */
public record Handover(Node release, Node taking) {

    /** Finds the handovers among some resources, given the claims that a resource has with certain attributes. */
    public static List<Handover> of(
            StepGraph graph,
            PlanContext context,
            Collection<Address> resources,
            BiFunction<Address, Entries, Set<String>> claims) {
        return of(
                graph,
                context,
                resources,
                change -> without(claimsBefore(change, claims), claimsAfter(change, claims)),
                change -> without(claimsAfter(change, claims), claimsBefore(change, claims)));
    }

    /** Does the same for a rule that requires the handovers. */
    public static List<Handover> of(
            RequiredOrder order,
            PlanContext context,
            Collection<Address> resources,
            BiFunction<Address, Entries, Set<String>> claims) {
        return of(order.graph(), context, resources, claims);
    }

    /** Finds the handovers among some resources, given the claims that a change gives up and those that it takes. */
    public static List<Handover> of(
            StepGraph graph,
            PlanContext context,
            Collection<Address> resources,
            Function<Change, Set<String>> givenUp,
            Function<Change, Set<String>> taken) {
        List<Change> changes = resources.stream().map(context::change).toList();
        Map<String, List<Node>> releases = releasesByClaim(graph, changes, givenUp);
        if (releases.isEmpty()) {
            return List.of();
        }

        List<Handover> handovers = new ArrayList<>();
        for (Change change : changes.stream().filter(Change::builds).toList()) {
            for (String claim : new TreeSet<>(taken.apply(change))) {
                for (Node release : releases.getOrDefault(claim, List.of())) {
                    if (!release.step().address().equals(change.address())) {
                        handovers.add(new Handover(release, takingOf(graph, change)));
                    }
                }
            }
        }
        return handovers;
    }

    private static Map<String, List<Node>> releasesByClaim(
            StepGraph graph, List<Change> changes, Function<Change, Set<String>> givenUp) {
        Map<String, List<Node>> releases = new HashMap<>();
        for (Change change : changes) {
            Optional<Node> release = releaseOf(graph, change);
            if (release.isPresent()) {
                for (String claim : givenUp.apply(change)) {
                    releases.computeIfAbsent(claim, _ -> new ArrayList<>()).add(release.get());
                }
            }
        }
        return releases;
    }

    private static Set<String> claimsBefore(Change change, BiFunction<Address, Entries, Set<String>> claims) {
        return change.valuesBefore()
                .map(values -> claims.apply(change.address(), values))
                .orElse(Set.of());
    }

    private static Set<String> claimsAfter(Change change, BiFunction<Address, Entries, Set<String>> claims) {
        return change.valuesAfter()
                .map(values -> claims.apply(change.address(), values))
                .orElse(Set.of());
    }

    private static Set<String> without(Set<String> claims, Set<String> others) {
        return claims.stream().filter(claim -> !others.contains(claim)).collect(Collectors.toSet());
    }

    /** Returns the step after which the old object is gone, if the change deletes or replaces it. */
    private static Optional<Node> releaseOf(StepGraph graph, Change change) {
        List<Node> steps = graph.steps(change.address());
        if (change instanceof Change.Delete && !steps.isEmpty()) {
            return Optional.of(steps.getLast());
        }
        return change instanceof Change.Replace
                ? steps.stream().filter(Handover::destroys).findFirst()
                : Optional.empty();
    }

    /** A replacement takes its claims with the first step after it has destroyed the old object. */
    private static Node takingOf(StepGraph graph, Change change) {
        List<Node> steps = graph.steps(change.address());
        return steps.get(releaseOf(graph, change)
                .map(release -> steps.indexOf(release) + 1)
                .orElse(0));
    }

    private static boolean destroys(Node node) {
        return node.isLoss() || node.removesService();
    }
}
