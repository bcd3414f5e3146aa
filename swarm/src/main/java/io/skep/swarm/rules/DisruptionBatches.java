package io.skep.swarm.rules;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.swarm.cluster.UpgradePolicy;
import io.skep.swarm.node.drain.DrainForUpgrade;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.rules.Ordering.Stretch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/**
 * Limits how many nodes a plan takes out of service at once, whatever the reason (guarantee 13). The batches are, in order:
 *
 * <ol>
 *   <li>nodes that are out of service already, and nodes that join;
 *   <li>each canary by itself;
 *   <li>workers, {@code upgrade.batch} at a time;
 *   <li>managers, which {@link KeepQuorum} and {@link OneManagerEngineAtATime} take one at a time;
 *   <li>workers that are removed for good.
 * </ol>
 *
 * A batch begins when the one before it is back in service, so nothing more is taken away after a failure.
 */
public final class DisruptionBatches implements OrderRule {

    @Override
    public String name() {
        return "DisruptionBatches";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        UpgradePolicy upgrades = UpgradePolicy.of(planned);
        Disruptions disruptions = Disruptions.of(graph, planned);
        Map<Address, Stretch> left = new TreeMap<>(disruptions.temporary());
        List<List<Stretch>> batches = new ArrayList<>();
        batches.add(disruptions.recoveries());
        for (String name : upgrades.canary()) {
            take(left, node -> Canaries.matches(node, name)).forEach(canary -> batches.add(List.of(canary)));
        }
        int size = Math.toIntExact(upgrades.batch());
        for (List<Stretch> workers : split(take(left, node -> !Disruptions.isManager(planned, node)), size)) {
            noteBeforeDraining(graph, workers);
            batches.add(workers);
        }
        batches.addAll(split(disruptions.undrained(), size));
        batches.add(List.copyOf(left.values()));
        batches.add(disruptions.removals());
        inSequence(graph, batches.stream().filter(batch -> !batch.isEmpty()).toList());
        return new Canaries(upgrades.canary()).problems(planned);
    }

    private static List<Stretch> take(Map<Address, Stretch> from, Predicate<Address> which) {
        List<Address> nodes = from.keySet().stream().filter(which).toList();
        List<Stretch> taken = nodes.stream().map(from::get).toList();
        nodes.forEach(from::remove);
        return taken;
    }

    private static List<List<Stretch>> split(List<Stretch> all, int size) {
        return all.stream().gather(Gatherers.windowFixed(size)).toList();
    }

    private static void inSequence(StepGraph graph, List<List<Stretch>> batches) {
        for (int index = 1; index < batches.size(); index++) {
            List<Node> starts = batches.get(index).stream().map(Stretch::first).toList();
            batches.get(index - 1).forEach(earlier -> graph.allAfter(starts, earlier.last()));
        }
    }

    /** What one drain takes from a service must not be recorded as its normal size before another drain of the same batch. */
    private static void noteBeforeDraining(StepGraph graph, List<Stretch> batch) {
        List<Node> notes = batch.stream()
                .map(Stretch::first)
                .filter(first -> !(first.step() instanceof DrainNode))
                .toList();
        for (Stretch drained : batch) {
            graph.steps(drained.first().step().address()).stream()
                    .filter(step -> step.step() instanceof DrainForUpgrade || step.step() instanceof DrainNode)
                    .forEach(drain -> notes.forEach(note -> Ordering.order(graph, note, drain)));
        }
    }
}
