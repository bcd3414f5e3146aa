package io.skep.swarm.build;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds images before any service changes and before any node is taken out of service, so that a failed build leaves
 * no half-deployed release and no drained node. An image whose build host is replaced is built on the new host.
 */
public final class BuildsBeforeDisruptions implements OrderRule {
    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Node node : graph.steps()) {
            if (!(node.step() instanceof BuildImage build)) {
                continue;
            }
            Optional<Address> replaced = new ImageSpec(build.spec())
                    .buildHost()
                    .map(host -> host.as("engine"))
                    .filter(engine -> context.change(engine) instanceof Change.Replace);
            if (replaced.isEmpty()) {
                graph.orderAllAfter(
                        graph.steps().stream()
                                .filter(other -> other.step().isDisruptive())
                                .toList(),
                        node);
            } else if (context.desiredAddresses("node").stream()
                    .anyMatch(other -> !other.equals(replaced.get().as("node"))
                            && context.change(other) instanceof Change.Replace)) {
                errors.add(Diagnostic.error(
                                "Build host is being replaced",
                                context.describe(build.address()) + " must be built on "
                                        + replaced.get().label()
                                        + ", which this plan replaces along with other nodes that need the image to rejoin.")
                        .withHint("Apply the change to the image and the replacement of the hosts separately."));
            } else {
                graph.steps(replaced.get()).forEach(step -> graph.orderAllAfter(List.of(node), step));
            }
            graph.orderAllAfter(
                    graph.steps().stream()
                            .filter(other -> other.step().address().kind().equals("service"))
                            .toList(),
                    node);
        }
        return errors;
    }
}
