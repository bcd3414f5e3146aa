package io.skep.swarm.image.build;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds images before any service changes and before any node is taken out of service, so that a failed build leaves
 * no half-deployed release and no drained node. An image whose build host is replaced is built on the new host.
 */
public final class BuildsBeforeDisruptions implements OrderRule {
    @Override
    public Stage stage() {
        return Stage.SWARM;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Node node : graph.steps()) {
            if (!(node.step() instanceof BuildImage build)) {
                continue;
            }
            Optional<Address> buildHost = ImageSpec.of(build.spec()).buildHost();
            buildHost
                    .flatMap(host -> checkBuildHost(build.address(), host, context))
                    .ifPresent(errors::add);
            Optional<Address> replaced = buildHost
                    .map(host -> host.engine())
                    .filter(engine -> context.change(engine) instanceof Change.Replace);
            // Normally every disruptive step waits for the build. If the build host's engine is replaced, the build
            // waits for the new engine instead. The plan is rejected if it then replaces other nodes too, because those
            // nodes need the image.
            if (replaced.isEmpty()) {
                graph.preferAll(
                        graph.steps().stream()
                                .filter(other -> other.isDisruptive())
                                .toList(),
                        node);
            } else if (context.desiredAddresses(Kinds.NODE).stream()
                    .anyMatch(other ->
                            !other.equals(replaced.get().node()) && context.change(other) instanceof Change.Replace)) {
                errors.add(Diagnostic.error(
                                "Build host is being replaced",
                                context.describe(build.address()) + " must be built on "
                                        + replaced.get().label()
                                        + ", which this plan replaces along with other nodes that need the image to rejoin.")
                        .withHint("Apply the change to the image and the replacement of the hosts separately."));
            } else {
                graph.steps(replaced.get()).forEach(step -> graph.preferAll(graph.steps(build.address()), step));
            }
            graph.preferAll(
                    graph.steps().stream()
                            .filter(other -> other.step().address().is(Kinds.SERVICE))
                            .toList(),
                    node);
        }
        return errors;
    }

    private static Optional<Diagnostic> checkBuildHost(Address image, Address host, PlanContext context) {
        if (context.desiredAddresses(Kinds.ENGINE).contains(host.engine())) {
            return Optional.empty();
        }
        String problem =
                context.desiredAddresses(Kinds.HOST).contains(host) ? "has no engine block" : "is not in the topology";
        return Optional.of(Diagnostic.error(
                        "Invalid build host",
                        context.describe(image) + " is built on " + host + ", which " + problem + ".")
                .withHint("Set build_host to a host with an engine block, or remove it to build on this machine."));
    }
}
