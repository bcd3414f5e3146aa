package io.skep.swarm.secret;

import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.Sha256;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.document.ObjectNames;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the name of a secret or config in the swarm from its name in the topology and a prefix of its content's
 * digest. The same content always gets the same name, and two versions can coexist. The digest is the salted one that
 * the state also stores.
 */
final class ContentName {
    private static final int DIGEST_LENGTH = 12;
    /** Leaves room for a hyphen and the digest within the swarm's limit of 64 characters. */
    private static final int MAX_PREFIX_LENGTH = 63 - DIGEST_LENGTH;

    private ContentName() {}

    static String of(Address address, Entries spec, String lineage) {
        String name = ObjectNames.dockerName(address);
        return name.substring(0, Math.min(MAX_PREFIX_LENGTH, name.length())) + "-"
                + digest(spec, lineage).substring(0, DIGEST_LENGTH);
    }

    /**
     * Returns whether two specs have the same content, whether given as plain text, as a sensitive value or as its
     * digest.
     */
    static boolean hasSameContent(Entries first, Entries second, String lineage) {
        return digest(first, lineage).equals(digest(second, lineage));
    }

    /** Returns whether the spec's content is known at plan time. */
    static boolean isKnown(Entries spec) {
        return spec.entries().values().stream().noneMatch(Value.Later.class::isInstance);
    }

    private static String digest(Entries spec, String lineage) {
        SecretDigest digests = new SecretDigest(lineage);
        return Sha256.hex(Stream.of("value", "base64", "template", "driver")
                .map(spec::get)
                .map(digests::of)
                .collect(Collectors.joining("\n"))
                .getBytes(StandardCharsets.UTF_8));
    }
}
