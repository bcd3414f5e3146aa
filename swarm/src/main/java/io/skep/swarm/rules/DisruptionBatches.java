package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hook.RunHook;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.swarm.cluster.SwarmSpec;
import io.skep.swarm.cluster.UpgradePolicy;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.manager.ObservedNode;
import io.skep.swarm.node.drain.CheckUpgraded;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.node.membership.DemoteNode;
import io.skep.swarm.rules.Ordering.StepRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Limits how many nodes a plan takes out of service at once, for any reason. The batches run in this order:
 *
 * <ol>
 * <li>nodes that are already out of service, and nodes that join;
 * <li>each canary by itself;
 * <li>workers, {@code upgrade.batch} at a time;
 * <li>managers, which {@link KeepQuorum} and {@link OneManagerEngineAtATime} order one at a time;
 * <li>workers that are removed permanently.
 * </ol>
 *
 * <p>A batch starts only when the previous one is back in service, so no further nodes are disrupted after a failure.
 */
public final class DisruptionBatches implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        UpgradePolicy policy = SwarmSpec.desired(context).upgrade();
        Disruptions disruptions = Disruptions.of(graph, context);
        Map<Address, StepRange> remaining = new TreeMap<>(disruptions.temporary());
        List<List<StepRange>> batches = new ArrayList<>();
        batches.add(disruptions.recoveries());
        for (String name : policy.canary()) {
            removeMatching(remaining, node -> matches(node, name)).forEach(canary -> batches.add(List.of(canary)));
        }
        int batchSize = Math.toIntExact(policy.batch());
        for (List<StepRange> workers :
                split(removeMatching(remaining, node -> goesWithWorkers(context, node)), batchSize)) {
            snapshotBeforeDraining(graph, workers);
            batches.add(workers);
        }
        batches.addAll(split(disruptions.undrained(), batchSize));
        batches.add(List.copyOf(remaining.values()));
        batches.add(disruptions.removals());
        orderSequentially(
                graph, batches.stream().filter(batch -> !batch.isEmpty()).toList());
        return validateCanaries(context, policy.canary());
    }

    /** A worker that is replaced by a manager is not demoted first, so the rules for managers would not hold back its drain. */
    private static boolean goesWithWorkers(PlanContext context, Address node) {
        return !NodeSpec.desired(context, node).isManager()
                || (context.change(node) instanceof Change.Replace replace
                        && !NodeSpec.of(replace.before()).isManager());
    }

    private static List<StepRange> removeMatching(Map<Address, StepRange> rangesByNode, Predicate<Address> filter) {
        List<Address> nodes = rangesByNode.keySet().stream().filter(filter).toList();
        List<StepRange> removed = nodes.stream().map(rangesByNode::get).toList();
        nodes.forEach(rangesByNode::remove);
        return removed;
    }

    private static List<List<StepRange>> split(List<StepRange> ranges, int batchSize) {
        return ranges.stream().gather(Gatherers.windowFixed(batchSize)).toList();
    }

    /** Ordering neighbors suffices until other edges, such as those of a volume that moves, reverse a pair. */
    private static void orderSequentially(StepGraph graph, List<List<StepRange>> batches) {
        boolean reversed = false;
        for (int index = 1; index < batches.size(); index++) {
            List<Node> starts =
                    batches.get(index).stream().map(StepRange::first).toList();
            for (int earlier = index - 1; earlier >= 0 && (reversed || earlier == index - 1); earlier--) {
                for (StepRange range : batches.get(earlier)) {
                    graph.orderAllAfter(starts, range.last());
                    reversed = reversed || starts.stream().anyMatch(start -> !graph.comesAfter(start, range.last()));
                }
            }
        }
    }

    /**
     * Takes all service snapshots of a batch before any of its drains. Otherwise a snapshot could record a replica
     * count that another drain has reduced as the service's normal size.
     */
    private static void snapshotBeforeDraining(StepGraph graph, List<StepRange> batch) {
        List<Node> snapshots = batch.stream()
                .map(StepRange::first)
                .filter(first -> !(first.step() instanceof DrainNode || first.step() instanceof RunHook))
                .toList();
        for (StepRange range : batch) {
            graph.steps(range.address()).stream()
                    .filter(step -> step.step() instanceof DrainForUpgrade || step.step() instanceof DrainNode)
                    .forEach(drain -> snapshots.forEach(snapshot -> Ordering.order(graph, snapshot, drain)));
        }
    }

    /** Returns whether an entry of {@code upgrade.canary}, which is a name or an address, means the node. */
    private static boolean matches(Address node, String name) {
        return node.label().equals(name) || node.host().toString().equals(name);
    }

    /** Returns an error for each canary that matches no node of the swarm, or more than one. */
    private static List<Diagnostic> validateCanaries(PlanContext context, List<String> names) {
        String locationSuffix = context.location(Cluster.ADDRESS)
                .map(location -> " (" + location + ")")
                .orElse("");
        List<Diagnostic> errors = new ArrayList<>();
        for (String name : names) {
            List<String> hosts = context.desiredAddresses(Kinds.NODE).stream()
                    .filter(node -> matches(node, name))
                    .map(node -> node.host().toString())
                    .toList();
            if (hosts.isEmpty()) {
                errors.add(Diagnostic.error(
                                "Unknown canary host",
                                "upgrade.canary lists \"" + name + "\", but no host in the swarm has that name"
                                        + locationSuffix + ".")
                        .withHint("Use the name or address of a host that has a `swarm` block."));
            } else if (hosts.size() > 1) {
                errors.add(Diagnostic.error(
                                "Ambiguous canary host",
                                "upgrade.canary lists \"" + name + "\", which matches " + String.join(" and ", hosts)
                                        + locationSuffix + ".")
                        .withHint("Use the host's address as a string, such as " + hosts.getFirst() + "."));
            }
        }
        return errors;
    }

    /**
     * Classifies the steps of a plan that take a node out of service or bring one into service. Has no side effects.
     *
     * @param recoveries steps that bring a node into service without taking one out
     * @param temporary steps that take a node out and bring it back: an engine upgrade, a reboot, a replacement or a rejoin
     * @param undrained steps that restart the engine of a worker whose node is excluded from the plan, as with {@code
     *     -target}
     * @param removals steps that permanently remove a healthy worker
     */
    private record Disruptions(
            List<StepRange> recoveries,
            SortedMap<Address, StepRange> temporary,
            List<StepRange> undrained,
            List<StepRange> removals) {

        static Disruptions of(StepGraph graph, PlanContext context) {
            Disruptions disruptions =
                    new Disruptions(new ArrayList<>(), new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
            Set<Address> checked = Ordering.addressesWith(graph, CheckUpgraded.class);
            List<Address> joining = new ArrayList<>();
            boolean hasReplacement = false;
            for (Address node : context.desiredAddresses(Kinds.NODE)) {
                List<Node> steps = graph.steps(node);
                if (checked.contains(node)) {
                    disruptions.add(
                            node,
                            rangeUntilCheck(steps),
                            steps.stream().anyMatch(step -> step.step() instanceof DrainForUpgrade));
                } else if (context.change(node) instanceof Change.Replace replace && !replace.createBeforeDestroy()) {
                    disruptions.add(node, rangeOf(steps), isInService(context, node) && !wasLeftDrained(context, node));
                    hasReplacement = true;
                } else if (context.change(node) instanceof Change.Create) {
                    joining.add(node);
                } else if (!NodeSpec.desired(context, node).isManager()
                        && Ordering.hasUnmonitoredOutage(graph, context, node)) {
                    disruptions.addUndrained(graph, node);
                }
            }
            Set<Address> managers = Ordering.addressesWith(graph, DemoteNode.class);
            disruptions.removals.addAll(Ordering.removals(
                    graph,
                    node -> context.change(node) instanceof Change.Delete
                            && !managers.contains(node)
                            && isInService(context, node)));
            // A joining node may restore capacity that a failed replacement removed, so it counts as a recovery. A
            // brand-new host counts only if the plan also replaces or removes nodes.
            for (Address node : joining) {
                if (hasReplacement || !disruptions.removals.isEmpty() || wasCreationStarted(context, node.host())) {
                    disruptions.recoveries.add(rangeOf(graph.steps(node)));
                }
            }
            return disruptions;
        }

        private void add(Address node, StepRange steps, boolean disruptive) {
            if (disruptive) {
                temporary.put(node, steps);
            } else {
                recoveries.add(steps);
            }
        }

        private void addUndrained(StepGraph graph, Address node) {
            List<Node> steps = Stream.of(Kinds.HOST, Kinds.ENGINE)
                    .flatMap(kind -> graph.steps(node.as(kind)).stream())
                    .toList();
            if (!steps.isEmpty()) {
                undrained.add(rangeOf(steps));
            }
        }

        private static boolean isInService(PlanContext context, Address node) {
            return context.observed(node) instanceof Observed.Present present
                    && ObservedNode.of(present.values()).joined()
                    && !(context.change(node.host()) instanceof Change.Create);
        }

        /** Returns whether an interrupted run drained the node, so that replacing it takes nothing more out of service. */
        private static boolean wasLeftDrained(PlanContext context, Address node) {
            return context.isPending(node)
                    && context.observed(node) instanceof Observed.Present present
                    && NodeSpec.of(present.values()).isDrained();
        }

        private static boolean wasCreationStarted(PlanContext context, Address host) {
            return !(context.change(host) instanceof Change.Create) || context.isPending(host);
        }

        private static StepRange rangeOf(List<Node> steps) {
            return new StepRange(steps.getFirst(), steps.getLast());
        }

        private static StepRange rangeUntilCheck(List<Node> steps) {
            Node check = steps.stream()
                    .filter(step -> Ordering.endsOutage(step.step()))
                    .reduce(steps.getLast(), (_, later) -> later);
            return new StepRange(steps.getFirst(), check);
        }
    }
}
