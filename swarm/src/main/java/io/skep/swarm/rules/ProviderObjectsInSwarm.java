package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.manager.Cluster;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Destroys what the Docker provider has in the swarm before the swarm itself, without which the provider cannot remove it. */
public final class ProviderObjectsInSwarm implements OrderRule {

    private static final Set<String> TYPES =
            Set.of("docker_service", "docker_secret", "docker_config", "docker_network");

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        if (context.change(Cluster.ADDRESS) instanceof Change.Delete) {
            List<Node> teardown = Stream.concat(Stream.of(Cluster.ADDRESS), context.addresses(Kinds.NODE).stream())
                    .flatMap(address -> graph.steps(address).stream().limit(1))
                    .toList();
            // A network that the VMs themselves are on already comes after them, and stays there.
            graph.steps().stream()
                    .filter(node -> TYPES.contains(node.step().address().kind())
                            && context.change(node.step().address()) instanceof Change.Delete
                            && teardown.stream().noneMatch(step -> graph.comesAfter(node, step)))
                    .toList()
                    .forEach(node -> graph.orderAllAfter(teardown, node));
        }
        return List.of();
    }
}
