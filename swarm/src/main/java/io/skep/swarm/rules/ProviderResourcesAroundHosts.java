package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.membership.LeaveSwarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Makes the providers' resources that name a host, such as records and attachments, follow that host's turn. They let go of it once
 * it is drained, and they are in place for its successor before the next node is drained. Runs after all other rules, and gives way
 * to their edges.
 */
public final class ProviderResourcesAroundHosts implements OrderRule {
    private static final int MAX_NAMED_HOSTS = 3;

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Address> resources = graph.steps().stream()
                .map(node -> node.step().address())
                .filter(address -> Kinds.isProviderResource(address.kind()))
                .distinct()
                .toList();
        return resources.isEmpty() ? List.of() : new Turns(graph, context).order(resources);
    }

    private static final class Turns {
        private final StepGraph graph;
        private final PlanContext context;

        /** The hosts that are built on each provider's resource. One that has a single host, such as a VM, stands for it. */
        private final Map<Address, Set<Address>> builtOn = new HashMap<>();

        private final Map<Address, List<Node>> stepsByTarget;
        private final List<Node> disruptions = new ArrayList<>();

        Turns(StepGraph graph, PlanContext context) {
            this.graph = graph;
            this.context = context;
            this.stepsByTarget = graph.steps().stream()
                    .collect(Collectors.groupingBy(node -> node.step().target()));
            for (Address host : context.addresses(Kinds.HOST)) {
                Set<Address> dependencies = new HashSet<>(context.storedDependencies(host));
                dependencies.addAll(context.dependencies(host));
                dependencies.stream()
                        .filter(dependency -> Kinds.isProviderResource(dependency.kind()))
                        .forEach(base -> builtOn.computeIfAbsent(base, _ -> new HashSet<>())
                                .add(host));
                graph.steps(host.node()).stream()
                        .filter(node -> node.step().isDisruptive())
                        .findFirst()
                        .ifPresent(disruptions::add);
            }
        }

        List<Diagnostic> order(List<Address> changed) {
            List<Address> resources = changed.stream()
                    .filter(address -> !builtOn.containsKey(address))
                    .toList();
            for (Address resource : resources) {
                namedHosts(resource, context::storedDependencies).stream()
                        .filter(this::isDestroyed)
                        .forEach(host -> release(resource, host));
            }
            List<Diagnostic> warnings = new ArrayList<>();
            for (Address resource : resources) {
                SortedSet<Address> hosts = namedHosts(resource, context::dependencies);
                if (!hosts.isEmpty()) {
                    restore(graph.steps(resource).getLast(), hosts);
                    warnOfOutage(resource, hosts).ifPresent(warnings::add);
                }
            }
            return warnings;
        }

        /** Returns the hosts that a resource names, itself or through other providers' resources that change. */
        private SortedSet<Address> namedHosts(Address resource, Function<Address, SortedSet<Address>> dependencies) {
            SortedSet<Address> hosts = new TreeSet<>();
            List<Address> found = new ArrayList<>(List.of(resource));
            Set<Address> seen = new HashSet<>();
            for (int index = 0; index < found.size(); index++) {
                for (Address dependency : dependencies.apply(found.get(index))) {
                    Set<Address> built = builtOn.getOrDefault(dependency, Set.of());
                    if (dependency.is(Kinds.HOST)) {
                        hosts.add(dependency);
                    } else if (built.size() == 1) {
                        hosts.addAll(built);
                    } else if (Kinds.isFromProvider(dependency.kind())
                            && !graph.steps(dependency).isEmpty()
                            && seen.add(dependency)) {
                        found.add(dependency);
                    }
                }
            }
            return hosts;
        }

        private boolean isDestroyed(Address host) {
            return context.change(host) instanceof Change.Replace || context.change(host) instanceof Change.Delete;
        }

        /** Places the step by which a resource lets go of a host that is destroyed. */
        private void release(Address resource, Address host) {
            Node first = graph.steps(resource).getFirst();
            Change change = context.change(resource);
            if (change instanceof Change.Update) {
                // No client should be sent to a node that is being drained.
                nodeStep(host, DrainNode.class).ifPresent(drain -> Ordering.order(graph, first, drain));
            } else if (change instanceof Change.Delete
                    || (change instanceof Change.Replace replace && !replace.createBeforeDestroy())) {
                nodeStep(host, DrainNode.class).ifPresent(drain -> Ordering.order(graph, drain, first));
                if (Kinds.isStorage(resource.kind()) || Kinds.bindsAddress(resource.kind())) {
                    // The host needs its disks, and skep needs the host's address, until all work there is done.
                    graph.predecessors(graph.steps(host).getFirst()).stream()
                            .filter(step ->
                                    !Kinds.isFromProvider(step.step().address().kind()))
                            .forEach(step -> Ordering.order(graph, step, first));
                } else {
                    nodeStep(host, LeaveSwarm.class).ifPresent(leave -> Ordering.order(graph, first, leave));
                }
            }
        }

        /** Places the step that completes a resource for the hosts that it will name. */
        private void restore(Node last, SortedSet<Address> hosts) {
            List<Node> hostSteps = hosts.stream()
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

        private Optional<Node> nodeStep(Address host, Class<?> type) {
            return graph.steps(host.node()).stream()
                    .filter(node -> type.isInstance(node.step()))
                    .findFirst();
        }

        private Optional<Diagnostic> warnOfOutage(Address resource, SortedSet<Address> hosts) {
            List<String> replaced = hosts.stream()
                    .filter(host -> context.change(host) instanceof Change.Replace)
                    .map(Address::toString)
                    .toList();
            if (replaced.size() < 2 || context.change(resource) instanceof Change.Create) {
                return Optional.empty();
            }
            String effect = context.change(resource) instanceof Change.Replace replace && !replace.createBeforeDestroy()
                    ? "It is destroyed with the first of them, and created again only after the last."
                    : "It is updated only after the last of them, and until then it names machines that are gone.";
            return Optional.of(Diagnostic.warning(
                            "Resource names several replaced hosts",
                            context.describe(resource) + " names " + Wording.list(replaced, MAX_NAMED_HOSTS)
                                    + ", which this plan replaces. " + effect)
                    .withHint("Declare one resource for each host with for_each, or replace one host in each apply."));
        }
    }
}
