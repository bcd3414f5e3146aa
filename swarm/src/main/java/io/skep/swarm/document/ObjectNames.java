package io.skep.swarm.document;

import io.skep.plans.resource.Address;

/** Converts between resource addresses and the names used in Docker. */
public final class ObjectNames {

    private ObjectNames() {}

    /** Returns the resource's name in Docker, such as {@code web}, or {@code web-a} for an instance. */
    public static String dockerName(Address address) {
        return address.dashedName().replaceAll("[^\\w.-]", "");
    }

    /** Resolves the stored text of a reference, such as {@code web} or {@code web["a"]}, to an address. */
    public static Address resolveReference(String kind, String text) {
        return Address.parseReference(kind, text);
    }
}
