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
 * The images that a topology runs. Pure.
 *
 * @param names as engines write them
 * @param unknown what has an image that nobody can tell before apply
 */
public record RequiredImages(SortedSet<String> names, List<Address> unknown) {

    /** The kinds of resources that run an image. */
    static final Set<String> KINDS = Set.of("service", "legacy_swarm");

    static final String IMAGE = "image";

    public RequiredImages {
        names = new TreeSet<>(names);
        unknown = List.copyOf(unknown);
    }

    /** Those of all services, stacks included; fails where one is named in a way that no loaded image answers to. */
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

    /** These and those that the option {@code -image} names. */
    public RequiredImages and(List<String> more) {
        TreeSet<String> all = new TreeSet<>(names);
        more.forEach(image -> all.add(tag("-image", image)));
        return new RequiredImages(all, unknown);
    }

    private static String tag(String who, String image) {
        if (image.contains("@")) {
            throw new UserError(
                    "%s names its image by a digest, %s, which an engine does not know of an image that it has loaded. Write the tag alone."
                            .formatted(who, image));
        }
        return ImageTag.of(image);
    }
}
