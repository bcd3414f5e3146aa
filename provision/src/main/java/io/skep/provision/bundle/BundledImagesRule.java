package io.skep.provision.bundle;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.image.BuiltImages;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.warning.EngineWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Warns at plan time about a service whose image is not in any bundle. Without the warning, the user would notice only
 * when the service fails to start. Applies only if every engine gets its images from a bundle.
 */
public final class BundledImagesRule implements PlanCheck {
    @Override
    public List<Diagnostic> check(PlanContext planContext) {
        return findMissingImages(planContext);
    }

    static List<Diagnostic> findMissingImages(PlanContext planContext) {
        Set<Address> engines = planContext.desiredAddresses(Kinds.ENGINE);
        if (engines.isEmpty()) {
            return List.of(); // without engines, there is no bundle to check
        }
        // Collect the images of all bundles. Give up if any engine may get images from somewhere
        // else.
        Set<String> bundled = new TreeSet<>();
        for (Address engine : engines) {
            EngineSpec spec = EngineSpec.of(planContext.spec(engine).orElse(Entries.NONE));
            List<String> preloaded = spec.preload().known();
            boolean imagesKnown =
                    !preloaded.isEmpty() || spec.bundled().sha256().isPresent();
            if (!imagesKnown
                    || !preloaded.stream()
                            .allMatch(reference -> LocalFile.partName(reference).isPresent())) {
                return List.of(); // this engine's images are unknown
            }
            preloaded.forEach(reference ->
                    LocalFile.partName(reference).map(ImageTag::normalize).ifPresent(bundled::add));
        }
        // Check each resource that changes. Skip images that are unknown, sensitive or built by
        // skep.
        List<Diagnostic> warnings = new ArrayList<>();
        for (String kind : RequiredImages.KINDS.stream().sorted().toList()) {
            for (Address address : planContext.desiredAddresses(kind)) {
                if (!(planContext.change(address) instanceof Change.NoOp)
                        && planContext.spec(address).orElse(Entries.NONE).get(RequiredImages.IMAGE)
                                instanceof Value.Text(String image)
                        && !image.startsWith(BuiltImages.PREFIX)
                        && !bundled.contains(ImageTag.normalize(image))) {
                    warnings.add(warning(planContext, address, ImageTag.normalize(image)));
                }
            }
        }
        return warnings;
    }

    private static Diagnostic warning(PlanContext planContext, Address address, String image) {
        String location =
                planContext.location(address).map(text -> " (" + text + ")").orElse("");
        return EngineWarnings.IMAGE_NOT_IN_BUNDLE
                .about(
                        address,
                        address + location + " uses image " + image
                                + ", which is not in any engine's bundle. It will run only on nodes that can pull the image from a registry.")
                .withHint("Run `skep bundle` on a machine with network access to recreate the bundle.");
    }
}
