package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.ServedHosts;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.membership.LeaveSwarm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Makes the providers' resources that serve a host, such as records and attachments, follow that host's turn. They let go of it once
 * it is drained, and they are in place again before the next node is drained. Runs after all other rules, and gives way to their
 * edges.
 */
public final class ProviderResourcesAroundHosts implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Address> resources = changedResources(graph);
        if (!resources.isEmpty()) {
            new Turns(graph, context).order(resources);
        }
        return List.of();
    }

    /** Returns the providers' resources that have steps. */
    public static List<Address> changedResources(StepGraph graph) {
        return graph.steps().stream()
                .map(node -> node.step().address())
                .filter(address -> Kinds.isProviderResource(address.kind()))
                .distinct()
                .toList();
    }

    /** Returns the step that drains a host's node, if the plan destroys or restarts the host. */
    public static Optional<Node> drainOf(StepGraph graph, PlanContext context, Address host) {
        return graph.steps(host.node()).stream()
                .filter(node -> node.step() instanceof DrainNode || node.step() instanceof DrainForUpgrade)
                .filter(_ -> !(context.change(host) instanceof Change.NoOp))
                .findFirst();
    }

    /** Returns whether a resource is missing for a while. */
    public static boolean isRecreated(Change change) {
        return change instanceof Change.Replace replace && !replace.createBeforeDestroy();
    }

    private static final class Turns {
        private final StepGraph graph;
        private final PlanContext context;
        private final Map<Address, List<Node>> stepsByTarget;
        private final List<Node> disruptions = new ArrayList<>();

        Turns(StepGraph graph, PlanContext context) {
            this.graph = graph;
            this.context = context;
            this.stepsByTarget = graph.steps().stream()
                    .collect(Collectors.groupingBy(node -> node.step().target()));
            for (Address host : context.addresses(Kinds.HOST)) {
                graph.steps(host.node()).stream()
                        .filter(node -> node.isDisruptive())
                        .findFirst()
                        .ifPresent(disruptions::add);
            }
        }

        void order(List<Address> resources) {
            ServedHosts before = ServedHosts.in(context, context::storedDependencies);
            ServedHosts after = ServedHosts.in(context, context::dependencies);
            SortedMap<Address, List<Address>> withoutTurn = new TreeMap<>();
            for (Address resource : resources) {
                before.followedBy(resource).forEach(host -> release(resource, host));
                SortedSet<Address> hosts = (isMissing(resource) ? after : before).followedBy(resource);
                if (hosts.size() == 1
                        && keepsServing(hosts.first())
                        && (isMissing(resource) || isRecreated(context.change(resource)))) {
                    withoutTurn
                            .computeIfAbsent(hosts.first(), _ -> new ArrayList<>())
                            .add(resource);
                }
            }
            recreateHostByHost(withoutTurn.values());
            for (Address resource : resources) {
                SortedSet<Address> hosts = after.followedBy(resource);
                if (!hosts.isEmpty()) {
                    restore(graph.steps(resource).getLast(), hosts);
                }
            }
        }

        private boolean isDestroyed(Address host) {
            return context.change(host) instanceof Change.Replace || context.change(host) instanceof Change.Delete;
        }

        /** Returns whether a host has a node that stays in service while the host changes, if it does. */
        private boolean keepsServing(Address host) {
            return (context.change(host) instanceof Change.NoOp || context.change(host) instanceof Change.Update)
                    && context.isStored(host.node())
                    && drainOf(graph, context, host).isEmpty();
        }

        /** Places the step by which a resource lets go of a host that is destroyed or restarted. */
        private void release(Address resource, Address host) {
            Node first = graph.steps(resource).getFirst();
            Change change = context.change(resource);
            Optional<Node> drain = drainOf(graph, context, host);
            if (change instanceof Change.Update && isDestroyed(host)) {
                // No client should be sent to a node that is being drained.
                drain.ifPresent(step -> Ordering.order(graph, first, step));
            } else if (change instanceof Change.Delete || isRecreated(change)) {
                drain.ifPresent(step -> Ordering.order(graph, step, first));
                if (isDestroyed(host)) {
                    releaseDestroyed(first, host);
                }
            }
        }

        private void releaseDestroyed(Node destroy, Address host) {
            String kind = destroy.step().address().kind();
            if (Kinds.isStorage(kind) || Kinds.bindsAddress(kind)) {
                // The host needs its disks, and skep needs the host's address, until all work there is done.
                graph.predecessors(graph.steps(host).getFirst()).stream()
                        .filter(step ->
                                !Kinds.isFromProvider(step.step().address().kind()))
                        .forEach(step -> Ordering.order(graph, step, destroy));
            } else {
                graph.steps(host.node()).stream()
                        .filter(node -> node.step() instanceof LeaveSwarm)
                        .forEach(leave -> Ordering.order(graph, destroy, leave));
            }
        }

        /** No drain covers these resources, so at least only one node at a time is without its own. */
        private void recreateHostByHost(Collection<List<Address>> byHost) {
            List<Node> awaited = new ArrayList<>();
            // A host whose resources an earlier apply left missing comes first.
            for (List<Address> resources : byHost.stream()
                    .sorted(Comparator.comparing(own -> own.stream().noneMatch(this::isMissing)))
                    .toList()) {
                List<Node> destroys = resources.stream()
                        .filter(resource -> !isMissing(resource))
                        .map(resource -> graph.steps(resource).getFirst())
                        .toList();
                if (!destroys.isEmpty()) {
                    awaited.forEach(earlier -> graph.orderAllAfter(destroys, earlier));
                    awaited.clear();
                }
                resources.forEach(resource -> awaited.add(graph.steps(resource).getLast()));
            }
        }

        private boolean isMissing(Address resource) {
            return context.change(resource) instanceof Change.Create;
        }

        /** Places the step that completes a resource for the hosts that it will serve. */
        private void restore(Node last, SortedSet<Address> hosts) {
            List<Node> hostSteps = hosts.stream()
                    .filter(host -> !keepsServing(host))
                    .map(graph::steps)
                    .filter(steps -> !steps.isEmpty())
                    .map(List::getLast)
                    .toList();
            if (hosts.size() == 1) {
                // A disk, an address or a firewall rule of one host is there before the host is set up.
                Address host = hosts.first();
                graph.orderAllAfter(stepsByTarget.getOrDefault(host, List.of()), last);
                List<Node> node = graph.steps(host.node());
                if (!hostSteps.isEmpty() && !node.isEmpty() && graph.comesAfter(node.getLast(), last)) {
                    return; // the next batch waits for the node
                }
            }
            graph.orderAllAfter(
                    disruptions.stream()
                            .filter(start -> hostSteps.stream().allMatch(step -> graph.comesAfter(start, step)))
                            .toList(),
                    last);
        }
    }
}
