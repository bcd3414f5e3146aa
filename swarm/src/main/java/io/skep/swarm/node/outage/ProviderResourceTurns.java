package io.skep.swarm.node.outage;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.ServedHosts;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Orders a Terraform provider's resources that serve a host, such as DNS records and disk attachments, around that
 * host's {@link Turn}. They let go of the host once it is drained, and are in place again before the next node is
 * drained.
 *
 * <p>For example, the workers a and b are replaced, and each has a disk attachment that is replaced with it:
 *
 * <pre>
 * drain a, destroy a's attachment, replace a, create a's attachment, set up a and join it,
 * drain b, destroy b's attachment, ...
 * </pre>
 */
final class ProviderResourceTurns {

    private final StepGraph graph;
    private final PlanContext context;
    /** The steps that may connect to each host. */
    private final Map<Address, List<Node>> stepsByHost = new HashMap<>();
    /** The first disruptive step of each node, such as its drain. */
    private final List<Node> disruptions = new ArrayList<>();

    ProviderResourceTurns(StepGraph graph, PlanContext context) {
        this.graph = graph;
        this.context = context;
        for (Node step : graph.steps()) {
            hostsOf(step)
                    .forEach(host -> stepsByHost
                            .computeIfAbsent(host, _ -> new ArrayList<>())
                            .add(step));
        }
        for (Address host : context.addresses(Kinds.HOST)) {
            graph.steps(host.node()).stream()
                    .filter(node -> node.isDisruptive())
                    .findFirst()
                    .ifPresent(disruptions::add);
        }
    }

    /** A step that admits a host to the firewalls or to a mesh has a shared target, but its resource depends on the host. */
    private Stream<Address> hostsOf(Node step) {
        Address resource = step.step().address();
        boolean completesOwnResource = !Kinds.isFromProvider(resource.kind())
                && context.change(resource).builds()
                && step.equals(graph.steps(resource).getLast());
        Stream<Address> needed = completesOwnResource ? context.dependencies(resource).stream() : Stream.of();
        return Stream.concat(Stream.of(step.step().target()), needed).filter(address -> address.is(Kinds.HOST));
    }

    /** Adds the edges for the given resources, each of which must have steps. */
    void order(List<Address> resources) {
        ServedHosts before = ServedHosts.in(context, context::storedDependencies);
        ServedHosts after = ServedHosts.in(context, context::dependencies);
        for (Address resource : resources) {
            before.followedBy(resource).forEach(host -> orderRelease(resource, host));
        }
        recreateHostByHost(recreatedWithoutDrain(resources, before, after));
        for (Address resource : resources) {
            SortedSet<Address> hosts = after.followedBy(resource);
            if (!hosts.isEmpty()) {
                orderCompletion(graph.steps(resource).getLast(), hosts);
            }
        }
    }

    /**
     * Returns the resources that are created or recreated for a single host whose node is not drained, grouped by host.
     */
    private Collection<List<Address>> recreatedWithoutDrain(
            List<Address> resources, ServedHosts before, ServedHosts after) {
        SortedMap<Address, List<Address>> byHost = new TreeMap<>();
        for (Address resource : resources) {
            SortedSet<Address> hosts = isMissing(resource) ? after.followedBy(resource) : before.followedBy(resource);
            boolean isAbsentForAWhile = isMissing(resource) || isRecreated(context.change(resource));
            if (hosts.size() == 1 && keepsServing(hosts.first()) && isAbsentForAWhile) {
                byHost.computeIfAbsent(hosts.first(), _ -> new ArrayList<>()).add(resource);
            }
        }
        return byHost.values();
    }

    private boolean isDestroyed(Address host) {
        return context.change(host).destroys();
    }

    /** Returns whether a host's node stays in service throughout the apply. */
    private boolean keepsServing(Address host) {
        return (context.change(host) instanceof Change.NoOp || context.change(host) instanceof Change.Update)
                && context.isStored(host.node())
                && drainOf(graph, context, host).isEmpty();
    }

    /** Places the step by which a resource lets go of a host that is destroyed or restarted. */
    private void orderRelease(Address resource, Address host) {
        Node first = graph.steps(resource).getFirst();
        Change change = context.change(resource);
        Optional<Node> drain = drainOf(graph, context, host);
        if (change instanceof Change.Update && isDestroyed(host)) {
            // No client should be sent to a node that is being drained.
            drain.ifPresent(step -> graph.prefer(step, first));
        } else if (change instanceof Change.Delete || isRecreated(change)) {
            drain.ifPresent(step -> graph.prefer(first, step));
            if (isDestroyed(host)) {
                orderReleaseOfDestroyedHost(first, host);
            }
        }
    }

    private void orderReleaseOfDestroyedHost(Node destroy, Address host) {
        String kind = destroy.step().address().kind();
        if (Kinds.isStorage(kind) || Kinds.bindsAddress(kind)) {
            // The host needs its disks, and skep needs the host's address, until all work there is done.
            graph.predecessors(graph.steps(host).getFirst()).stream()
                    .filter(step -> !Kinds.isFromProvider(step.step().address().kind()))
                    .forEach(step -> graph.prefer(destroy, step));
        } else {
            NodeSteps.of(graph, host.node())
                    .firstWith(Effect.EndsMembership.class)
                    .ifPresent(leave -> graph.prefer(leave, destroy));
        }
    }

    /**
     * Recreates the resources of one host after the other. No node is drained for them, but at least only one node at a
     * time lacks its resources.
     */
    private void recreateHostByHost(Collection<List<Address>> byHost) {
        List<Node> awaited = new ArrayList<>();
        // A host whose resources an earlier apply left missing comes first.
        List<List<Address>> missingFirst = new ArrayList<>(byHost);
        missingFirst.sort(Comparator.comparing(resources -> resources.stream().noneMatch(this::isMissing)));
        for (List<Address> resources : missingFirst) {
            List<Node> destroys = resources.stream()
                    .filter(resource -> !isMissing(resource))
                    .map(resource -> graph.steps(resource).getFirst())
                    .toList();
            if (!destroys.isEmpty()) {
                awaited.forEach(earlier -> graph.preferAll(destroys, earlier));
                awaited.clear();
            }
            resources.forEach(resource -> awaited.add(graph.steps(resource).getLast()));
        }
    }

    private boolean isMissing(Address resource) {
        return context.change(resource) instanceof Change.Create;
    }

    /** Places the step that completes a resource for the hosts that it will serve. */
    private void orderCompletion(Node last, SortedSet<Address> hosts) {
        List<Node> hostSteps = hosts.stream()
                .filter(host -> !keepsServing(host))
                .map(graph::steps)
                .filter(steps -> !steps.isEmpty())
                .map(List::getLast)
                .toList();
        if (hosts.size() == 1) {
            // A disk, an address or a firewall rule of one host is there before the host is set up.
            Address host = hosts.first();
            graph.preferAll(stepsByHost.getOrDefault(host, List.of()), last);
            List<Node> node = graph.steps(host.node());
            if (!hostSteps.isEmpty() && !node.isEmpty() && graph.comesAfter(node.getLast(), last)) {
                return; // the next batch waits for the node
            }
        }
        List<Node> laterDisruptions = disruptions.stream()
                .filter(disruption -> comesAfterAll(disruption, hostSteps))
                .toList();
        graph.preferAll(laterDisruptions, last);
    }

    private boolean comesAfterAll(Node later, List<Node> earlier) {
        return earlier.stream().allMatch(step -> graph.comesAfter(later, step));
    }

    /** Returns the providers' resources that have steps. */
    static List<Address> changedResources(StepGraph graph) {
        return graph.steps().stream()
                .map(node -> node.step().address())
                .filter(address -> Kinds.isProviderResource(address.kind()))
                .distinct()
                .toList();
    }

    /** Returns the step that drains a host's node, if the plan destroys or restarts the host. */
    static Optional<Node> drainOf(StepGraph graph, PlanContext context, Address host) {
        if (context.change(host) instanceof Change.NoOp) {
            return Optional.empty();
        }
        return NodeSteps.of(graph, host.node()).first(NodeSteps::drainsForOutage);
    }

    /** Returns whether a change destroys a resource before it creates the replacement. */
    static boolean isRecreated(Change change) {
        return change instanceof Change.Replace replace && !replace.createBeforeDestroy();
    }

    /**
     * Returns the removals that should go ahead of the other turns, because a resource of the host that leaves must be gone before
     * another host's can be created. That happens when a counted list of hosts loses an element.
     */
    static List<Turn> removalsNeededFirst(StepGraph graph, PlanContext context, List<Turn> removals) {
        List<Address> resources = changedResources(graph);
        if (removals.isEmpty() || resources.isEmpty()) {
            return List.of();
        }
        ServedHosts served = ServedHosts.in(context, context::storedDependencies);
        Predicate<Node> isAwaited = graph.awaitedBy(resources.stream()
                .filter(resource -> isRecreated(context.change(resource)))
                .map(resource -> graph.steps(resource).getLast())
                .toList());
        Set<Address> hosts = resources.stream()
                .filter(resource -> context.change(resource) instanceof Change.Delete
                        && isAwaited.test(graph.steps(resource).getLast()))
                .flatMap(resource -> served.only(resource).stream())
                .collect(Collectors.toSet());
        return removals.stream()
                .filter(removal -> hosts.contains(removal.node().host()))
                .toList();
    }
}
