package io.skep.cli.components;

import io.skep.drivers.host.BackingVm;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.HostRoute;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time for which a plan replaces or restarts a jump host of the topology, and skep cannot reach the hosts behind it.
 *
 * @param starts the steps that may take the machine down
 * @param end the step after which it is back
 */
record JumpOutage(Address host, List<Node> starts, Node end) {

    static List<JumpOutage> in(StepGraph graph, PlanContext context) {
        return context.addresses(Kinds.HOST).stream()
                .flatMap(host -> HostRoute.of(context, host).jumpHost().stream())
                .distinct()
                .sorted()
                .flatMap(host -> of(graph, context, host).stream())
                .toList();
    }

    private static Optional<JumpOutage> of(StepGraph graph, PlanContext context, Address host) {
        List<Node> steps = graph.steps(host);
        if (!(context.change(host) instanceof Change.Replace)
                && steps.stream()
                        .noneMatch(node ->
                                node.has(Effect.RestartsMachine.class) || node.has(Effect.StartsMachine.class))) {
            return Optional.empty();
        }
        Stream<Address> machine =
                context.spec(host).flatMap(BackingVm::of).stream().flatMap(vm -> vm.resources().stream());
        List<Node> starts = Stream.concat(Stream.of(host), machine)
                .flatMap(resource -> graph.steps(resource).stream().limit(1))
                .toList();
        return Optional.of(new JumpOutage(host, starts, steps.getLast()));
    }
}
