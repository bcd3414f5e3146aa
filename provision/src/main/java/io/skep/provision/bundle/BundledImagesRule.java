package io.skep.provision.bundle;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Warns at plan time about a service whose image is not in any bundle, so that the user does not find out by waiting
 * for it to start. Applies only if every engine gets its images from a bundle.
 */
public final class BundledImagesRule implements OrderRule {

    @Override
    public String name() {
        return "ImagesAreBundled";
    }

    @Override
    public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
        return missing(planned);
    }

    static List<Diagnostic> missing(PlanContext planned) {
        Set<Address> engines = planned.wanted("engine");
        if (engines.isEmpty()) {
            return List.of(); // without engines, there is no bundle to check
        }
        Set<String> bundled = new TreeSet<>();
        for (Address engine : engines) {
            Entries spec = planned.spec(engine).orElse(Entries.NONE);
            List<String> loaded = Values.textsOf(spec, "preload");
            boolean read = !loaded.isEmpty()
                    || Values.textOf(Values.entriesOf(spec, "bundle"), "sha256").isPresent();
            if (!read
                    || !loaded.stream()
                            .allMatch(each -> LocalFile.partNamed(each).isPresent())) {
                return List.of(); // this engine's images are unknown
            }
            loaded.forEach(each -> LocalFile.partNamed(each).map(ImageTag::of).ifPresent(bundled::add));
        }
        List<Diagnostic> said = new ArrayList<>();
        for (String kind : RequiredImages.KINDS.stream().sorted().toList()) {
            for (Address address : planned.wanted(kind)) {
                if (!(planned.change(address) instanceof Change.NoOp)
                        && planned.spec(address).orElse(Entries.NONE).get(RequiredImages.IMAGE)
                                instanceof Value.Text(String image)
                        && !bundled.contains(ImageTag.of(image))) {
                    said.add(warning(planned, address, ImageTag.of(image)));
                }
            }
        }
        return said;
    }

    private static Diagnostic warning(PlanContext planned, Address address, String image) {
        String place = planned.place(address).map(text -> " (" + text + ")").orElse("");
        return Diagnostic.error(
                        "Image not in the bundle",
                        address + place + " uses image " + image + ", which is not in any engine's bundle. It will run only on nodes that can pull the image from a registry.")
                .withHint("Run `skep bundle` on a machine with network access to recreate the bundle.")
                .asWarning();
    }
}
