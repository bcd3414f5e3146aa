package io.skep.swarm.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.DeposedStep;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.core.model.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.build.ImageType;
import io.skep.swarm.node.drain.DrainNode;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.UpdateService;
import io.skep.swarm.service.spec.ImagePolicy;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.List;
import java.util.stream.Stream;

/**
 * Drains the nodes that leave before a service with a built or preloaded image is created or updated. Those nodes get no
 * new image and cannot pull it, so they would reject its tasks and fail the rollout.
 *
 * <p>Runs before {@link RemoveServicesBeforeNodes}, which would put the drains after the removal of a rotated secret,
 * and so after the rollout.
 */
public final class DrainsBeforeRollouts implements OrderRule {

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Node> rollouts = graph.steps().stream()
                .filter(node -> rollsOutLocalImage(node.step(), context))
                .toList();
        for (Node node : graph.steps()) {
            Step step = node.step() instanceof DeposedStep deposed ? deposed.step() : node.step();
            if (step instanceof DrainNode) {
                graph.orderAllAfter(rollouts, node);
            }
        }
        return List.of();
    }

    private static boolean rollsOutLocalImage(Step step, PlanContext context) {
        return switch (step) {
            case CreateService create -> hasLocalImage(create.spec()) || mayBePreloaded(create.spec(), context);
            case UpdateService update ->
                hasLocalImage(context.spec(update.address()).orElse(update.spec()))
                        || (context.change(update.address()) instanceof Change.Update change
                                && change.differences().stream()
                                        .map(Difference::path)
                                        .anyMatch("image"::equals)
                                && mayBePreloaded(change.after(), context));
            default -> false;
        };
    }

    /** A plan pins every new image that no archive can contain. */
    private static boolean mayBePreloaded(Entries service, PlanContext context) {
        return !ServiceSpec.of(service).image().known().orElse("").contains("@")
                && context.desiredAddresses(Kinds.ENGINE).stream()
                        .flatMap(engine -> context.spec(engine).stream())
                        .anyMatch(engine -> Stream.of("preload", "bundle")
                                .map(engine::get)
                                .anyMatch(source -> !(source instanceof Value.Nothing)));
    }

    private static boolean hasLocalImage(Entries service) {
        return ImageType.isUsedBy(service)
                || ServiceSpec.of(service).resolveImage().mayBe(ImagePolicy.NEVER);
    }
}
