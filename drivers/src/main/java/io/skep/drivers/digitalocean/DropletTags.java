package io.skep.drivers.digitalocean;

import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/**
 * Builds and parses the tags by which skep recognizes what it created. Tags are the only metadata that DigitalOcean
 * offers. They are case-insensitive and allow only letters, digits, colons, dashes and underscores, so skep encodes
 * every byte other than a lowercase letter, digit or dash as an underscore and two hex digits.
 */
final class DropletTags {

    private static final String TOPOLOGY_PREFIX = "skep:";
    private static final String HOST_PREFIX = "skep-host:";
    private static final String KEY_PREFIX = "skep-key:";
    private static final int KEY_LENGTH = 32;

    private DropletTags() {}

    /** Returns the tag that all hosts of a topology share. */
    static String of(Ownership owner) {
        return TOPOLOGY_PREFIX + encode(owner.topology()) + ":" + encode(owner.lineage());
    }

    /** Returns the tag of one host. */
    static String of(HostTag tag) {
        return HOST_PREFIX + encode(tag.owner().topology()) + ":"
                + encode(tag.owner().lineage()) + ":" + encode(tag.address().toString()) + ":" + encode(tag.name());
    }

    /** Returns the host that a Droplet's tags identify, if any. */
    static Optional<HostTag> parseHostTag(Collection<String> tags) {
        for (String tag : tags) {
            String[] parts = tag.startsWith(HOST_PREFIX)
                    ? tag.substring(HOST_PREFIX.length()).split(":", 4)
                    : new String[0];
            if (parts.length == 4) {
                Ownership owner = new Ownership(decode(parts[0]), decode(parts[1]));
                return Optional.of(new HostTag(owner, Address.parse(decode(parts[2])), decode(parts[3])));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the tag that stores a host's ed25519 public key. Only the last 32 bytes of the key blob are stored,
     * because the rest is constant.
     */
    static String hostKeyTag(HostTag tag, String publicKey) {
        byte[] blob = Base64.getDecoder().decode(publicKey.split(" ", 3)[1]);
        return hostKeyTagPrefix(tag) + HexFormat.of().formatHex(blob, blob.length - KEY_LENGTH, blob.length);
    }

    /** Returns the prefix of a host's key tags, by which they can be found after the Droplet is gone. */
    static String hostKeyTagPrefix(HostTag tag) {
        return KEY_PREFIX + UUID.nameUUIDFromBytes(of(tag).getBytes(StandardCharsets.UTF_8)) + ":";
    }

    /** Restores the OpenSSH public key that {@link #hostKeyTag} encoded, without its comment. */
    static Optional<String> parseHostKey(Collection<String> tags) {
        return tags.stream()
                .filter(tag -> tag.startsWith(KEY_PREFIX))
                .findFirst()
                .map(tag -> {
                    ByteArrayOutputStream blob = new ByteArrayOutputStream();
                    blob.writeBytes(new byte[] {0, 0, 0, 11});
                    blob.writeBytes("ssh-ed25519".getBytes(StandardCharsets.US_ASCII));
                    blob.writeBytes(new byte[] {0, 0, 0, KEY_LENGTH});
                    blob.writeBytes(HexFormat.of().parseHex(tag.substring(tag.lastIndexOf(':') + 1)));
                    return "ssh-ed25519 " + Base64.getEncoder().encodeToString(blob.toByteArray());
                });
    }

    private static String encode(String text) {
        StringBuilder encoded = new StringBuilder();
        for (byte octet : text.getBytes(StandardCharsets.UTF_8)) {
            boolean plain = (octet >= 'a' && octet <= 'z') || (octet >= '0' && octet <= '9') || octet == '-';
            encoded.append(
                    plain ? String.valueOf((char) octet) : "_" + HexFormat.of().toHexDigits(octet));
        }
        return encoded.toString();
    }

    private static String decode(String encoded) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (int index = 0; index < encoded.length(); index++) {
            boolean plain = encoded.charAt(index) != '_';
            text.write(plain ? encoded.charAt(index) : HexFormat.fromHexDigits(encoded, index + 1, index + 3));
            index += plain ? 0 : 2;
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
