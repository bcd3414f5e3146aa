package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hook.RunHook;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.cluster.SwarmSpec;
import io.skep.swarm.cluster.UpgradePolicy;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.rules.Ordering.StepRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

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
        for (List<StepRange> workers : split(
                removeMatching(
                        remaining, node -> !NodeSpec.desired(context, node).isManager()),
                batchSize)) {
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

    private static List<StepRange> removeMatching(Map<Address, StepRange> rangesByNode, Predicate<Address> filter) {
        List<Address> nodes = rangesByNode.keySet().stream().filter(filter).toList();
        List<StepRange> removed = nodes.stream().map(rangesByNode::get).toList();
        nodes.forEach(rangesByNode::remove);
        return removed;
    }

    private static List<List<StepRange>> split(List<StepRange> ranges, int batchSize) {
        return ranges.stream().gather(Gatherers.windowFixed(batchSize)).toList();
    }

    private static void orderSequentially(StepGraph graph, List<List<StepRange>> batches) {
        for (int index = 1; index < batches.size(); index++) {
            List<Node> starts =
                    batches.get(index).stream().map(StepRange::first).toList();
            batches.get(index - 1).forEach(earlier -> graph.orderAllAfter(starts, earlier.last()));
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
}
