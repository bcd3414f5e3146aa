package io.skep.swarm.engineapi.document;

import io.skep.plans.resource.Address;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives from resource addresses the names used in Docker. */
public final class ObjectNames {

    private ObjectNames() {}

    /** Returns the resource's name in Docker, such as {@code web}, or {@code web-a} for an instance. */
    public static String dockerName(Address address) {
        return address.dashedName().replaceAll("[^\\w.-]", "");
    }

    public static Set<String> dockerNames(Collection<Address> addresses) {
        return addresses.stream().map(ObjectNames::dockerName).collect(Collectors.toSet());
    }

    /** Returns the string that a resource's configuration uses to refer to the resource at an address. */
    public static String reference(Address address) {
        return address.module().isEmpty() ? address.name() : address.toString();
    }
}
