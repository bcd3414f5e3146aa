package io.skep.plans.image;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import java.util.List;

/** Recognizes the images that skep builds, which no archive or registry has. */
public final class BuiltImages {
    /**
     * The start of the name of every image that skep builds. A node tries to pull a task's image even if it has it. Nothing
     * can listen on port 0, so that attempt fails at once, without a DNS query and without leaving the node.
     */
    public static final String PREFIX = "localhost:0/";

    private BuiltImages() {}

    /** Returns whether a service's {@code image} is a built one, even if its name is not known yet. */
    public static boolean isBuilt(Value image) {
        if (image instanceof Value.Text(String name)) {
            return name.startsWith(PREFIX);
        }
        List<Address> origins = Address.originsOf(image).toList();
        return !origins.isEmpty() && origins.stream().allMatch(origin -> origin.is(Kinds.IMAGE));
    }
}
