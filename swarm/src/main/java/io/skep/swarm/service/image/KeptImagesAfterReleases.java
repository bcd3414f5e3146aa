package io.skep.swarm.service.image;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyResults;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the nodes keep a service's new image in the apply that releases it. They do so after the rollout, because until
 * then the swarm may roll back to the old image.
 *
 * <p>A dependency on the services would tie too much together: one deferred service would hold back the images of all
 * others, and destroying one with {@code -target} would release them.
 */
public final class KeptImagesAfterReleases implements OrderRule {
    public static final Survey<?> SURVEY =
            Survey.ofChanges(OutdatedImages.class, KeptImagesAfterReleases::findOutdated);

    /** Matches the attributes of a service that decide which image a node needs. */
    private static final Pattern DECISIVE = Pattern.compile("(image|platforms|constraints)(\\[.*)?");

    private record OutdatedImages(Map<Address, List<Difference>> byResource) implements SurveyResults.WithDifferences {
        @Override
        public List<Difference> differences(Address address) {
            return byResource.getOrDefault(address, List.of());
        }
    }

    private static Optional<OutdatedImages> findOutdated(ReadContext context, SurveyScope scope, List<Change> changes) {
        Set<Address> released = changes.stream()
                .filter(change -> change.address().is(Kinds.SERVICE) && mayNeedAnotherImage(change))
                .map(Change::address)
                .collect(Collectors.toSet());
        Map<Address, List<Difference>> byResource = new TreeMap<>();
        scope.desired().apply(Kinds.KEPT_IMAGES).forEach((address, spec) -> {
            List<Difference> differences = KeptImagesSpec.of(spec).addresses().stream()
                    .filter(service -> released.contains(service) && seemsKept(context.observed(address), service))
                    .map(KeptImagesAfterReleases::renewal)
                    .toList();
            if (!differences.isEmpty()) {
                byResource.put(address, differences);
            }
        });
        return byResource.isEmpty() ? Optional.empty() : Optional.of(new OutdatedImages(byResource));
    }

    private static boolean mayNeedAnotherImage(Change change) {
        if (change instanceof Change.Update update && !update.differences().isEmpty()) {
            return update.differences().stream().map(Difference::path).anyMatch(DECISIVE.asMatchPredicate());
        }
        return change.builds();
    }

    /** An image that is not kept is a difference already. */
    private static boolean seemsKept(Observed observed, Address service) {
        return observed instanceof Observed.Present present
                ? KeptImagesSpec.of(present.values()).keeps(service)
                : observed instanceof Observed.Unreachable;
    }

    private static Difference renewal(Address service) {
        return new Difference(
                KeptImagesSpec.SERVICES + "[\"" + service + "\"]",
                Values.text("this release"),
                Values.text("the new release"),
                /* forcesReplacement= */ false);
    }

    /** This is early, because a step that another rule had put before the rollout would keep the old image. */
    @Override
    public Stage stage() {
        return Stage.PRECAUTIONS;
    }

    @Override
    public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
        for (StepGraph.Node node : graph.steps()) {
            if (node.step() instanceof KeepImages keep) {
                List<Address> services = KeptImagesSpec.of(keep.spec()).addresses();
                // The node must have joined, and its host must be back from any reboot.
                Stream.concat(services.stream(), Stream.of(keep.address().node()))
                        .map(graph::steps)
                        .filter(steps -> !steps.isEmpty())
                        .forEach(steps -> graph.prefer(node, steps.getLast()));
            }
        }
        return List.of();
    }
}
