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

/** Where every engine gets its images from a bundle, what is to run is in it: an image that is not is told before anything waits for it. */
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
            return List.of(); // nor has anybody asked for a bundle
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
                return List.of(); // nobody knows which images it has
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
                        address + place + " runs " + image
                                + ", which no bundle of its engines has. It will run only where a registry is reached that has it.")
                .withHint("Make the bundle anew, with skep bundle, where there is a network.")
                .asWarning();
    }
}
