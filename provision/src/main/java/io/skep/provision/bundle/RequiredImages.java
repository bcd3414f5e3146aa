package io.skep.provision.bundle;

import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The images that a topology runs. Computed without side effects.
 *
 * @param names the normalized image names
 * @param unknown the resources whose image is not known until apply
 */
public record RequiredImages(SortedSet<String> names, List<Address> unknown) {

    /** The resource kinds that run an image. */
    static final Set<String> KINDS = Set.of("service", "legacy_swarm");

    static final String IMAGE = "image";

    public RequiredImages {
        names = new TreeSet<>(names);
        unknown = List.copyOf(unknown);
    }

    /**
     * Collects the images of all services, including those in stacks.
     *
     * @throws UserError if an image is referenced by digest, which cannot match a loaded image
     */
    public static RequiredImages of(SortedMap<Address, Resource> resources) {
        TreeSet<String> names = new TreeSet<>();
        List<Address> unknown = new ArrayList<>();
        for (Resource resource : resources.values()) {
            boolean runs = KINDS.contains(resource.address().kind());
            if (runs && resource.spec().get(IMAGE) instanceof Value.Text(String image)) {
                names.add(tag(resource.address() + " (" + resource.place() + ")", image));
            } else if (runs) {
                unknown.add(resource.address());
            }
        }
        return new RequiredImages(names, unknown);
    }

    /** Returns a copy that also includes the images given with {@code -image}. */
    public RequiredImages and(List<String> more) {
        TreeSet<String> all = new TreeSet<>(names);
        more.forEach(image -> all.add(tag("-image", image)));
        return new RequiredImages(all, unknown);
    }

    private static String tag(String who, String image) {
        if (image.contains("@")) {
            throw new UserError(
                    "%s references image %s by digest. An engine does not know the digest of an image loaded from a bundle. Use only the tag."
                            .formatted(who, image));
        }
        return ImageTag.of(image);
    }
}
