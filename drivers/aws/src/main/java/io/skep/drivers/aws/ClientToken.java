package io.skep.drivers.aws;

import io.skep.drivers.HostTag;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;

/**
 * Derives the idempotency token by which EC2 recognizes two requests for the same instance, even if they come from
 * different processes.
 */
final class ClientToken {

    private ClientToken() {}

    /**
     * Returns the token for a host's next instance.
     *
     * @param groups the IDs of the host's security groups. Its own group is deleted with it, so a host that is created
     *     again does not repeat the tokens of its predecessors.
     * @param spent the IDs of the host's terminated instances that EC2 still lists, and the tokens that it has refused
     */
    static String of(HostTag tag, List<String> groups, SortedSet<String> spent) {
        return sha256Hex(List.of(
                tag.owner().topology(),
                tag.owner().lineage(),
                tag.address().toString(),
                tag.name(),
                String.join(" ", groups),
                String.join(" ", spent)));
    }

    private static String sha256Hex(Collection<String> parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of()
                    .formatHex(digest.digest(String.join("\n", parts).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }
}
