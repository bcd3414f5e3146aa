package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.model.order.StepGraph.Node;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.image.BuiltImages;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.facts.TopologyFacts;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads new image archives on the swarm's nodes before it creates or updates a service whose image they may contain.
 *
 * <p>For example, a plan adds {@code app-2.tar} to every engine's {@code preload}, and updates a service to
 * {@code app:2}. A service depends only on the managers' engines, so without this rule its tasks could start on a
 * worker that does not have {@code app:2} yet. A node that joins needs no rule, because services wait for it anyway.
 */
public final class PreloadsBeforeServices implements OrderRule {
    @Override
    public Stage stage() {
        return Stage.IMAGES;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        List<Address> waiting = context.desiredAddresses(Kinds.SERVICE).stream()
                .filter(service -> needsArchives(context, service))
                .toList();
        // Removals wait too: a waiting service may be the successor of a removed one, which should run until then.
        Stream<Address> removed = context.addresses(Kinds.SERVICE).stream()
                .filter(service -> !waiting.isEmpty() && context.change(service) instanceof Change.Delete);
        List<Node> rollouts = Stream.concat(waiting.stream(), removed)
                .flatMap(service -> graph.steps(service).stream())
                .toList();
        for (Node node : graph.steps()) {
            if (node.step() instanceof PreloadImages(Address engine, var _)
                    && context.change(engine) instanceof Change.Update
                    && context.spec(engine.node()).isPresent()) {
                graph.preferAll(rollouts, node);
            }
        }
        return List.of();
    }

    private static boolean needsArchives(PlanContext context, Address service) {
        return context.change(service)
                .valuesAfter()
                .filter(PreloadsBeforeServices::mayBeInArchive)
                .isPresent();
    }

    private static boolean mayBeInArchive(Entries service) {
        Value image = TopologyFacts.Service.of(service).image();
        boolean hasDigest = Values.revealed(image) instanceof Value.Text(String name) && name.contains("@");
        return !BuiltImages.isBuilt(image) && !hasDigest;
    }
}
