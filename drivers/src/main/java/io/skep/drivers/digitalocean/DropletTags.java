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

    private static final String ALL = "skep:";
    private static final String HOST = "skep-host:";
    private static final String KEY = "skep-key:";
    private static final int RAW = 32;

    private DropletTags() {}

    /** Returns the tag that all hosts of a topology share. */
    static String of(Ownership owner) {
        return ALL + written(owner.topology()) + ":" + written(owner.lineage());
    }

    /** Returns the tag of one host. */
    static String of(HostTag tag) {
        return HOST + written(tag.owner().topology()) + ":"
                + written(tag.owner().lineage()) + ":" + written(tag.address().toString()) + ":" + written(tag.name());
    }

    /** Returns the host that a Droplet's tags identify, if any. */
    static Optional<HostTag> read(Collection<String> tags) {
        for (String tag : tags) {
            String[] parts = tag.startsWith(HOST) ? tag.substring(HOST.length()).split(":", 4) : new String[0];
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
    static String ofKey(HostTag tag, String publicLine) {
        byte[] blob = Base64.getDecoder().decode(publicLine.split(" ", 3)[1]);
        return keysOf(tag) + HexFormat.of().formatHex(blob, blob.length - RAW, blob.length);
    }

    /** Returns the prefix of a host's key tags, by which they can be found after the Droplet is gone. */
    static String keysOf(HostTag tag) {
        return KEY + UUID.nameUUIDFromBytes(of(tag).getBytes(StandardCharsets.UTF_8)) + ":";
    }

    /** Restores the OpenSSH public key that {@link #ofKey} encoded, without its comment. */
    static Optional<String> key(Collection<String> tags) {
        return tags.stream().filter(tag -> tag.startsWith(KEY)).findFirst().map(tag -> {
            ByteArrayOutputStream blob = new ByteArrayOutputStream();
            blob.writeBytes(new byte[] {0, 0, 0, 11});
            blob.writeBytes("ssh-ed25519".getBytes(StandardCharsets.US_ASCII));
            blob.writeBytes(new byte[] {0, 0, 0, RAW});
            blob.writeBytes(HexFormat.of().parseHex(tag.substring(tag.lastIndexOf(':') + 1)));
            return "ssh-ed25519 " + Base64.getEncoder().encodeToString(blob.toByteArray());
        });
    }

    private static String written(String text) {
        StringBuilder written = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            boolean plain = (each >= 'a' && each <= 'z') || (each >= '0' && each <= '9') || each == '-';
            written.append(
                    plain ? String.valueOf((char) each) : "_" + HexFormat.of().toHexDigits(each));
        }
        return written.toString();
    }

    private static String decode(String written) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (int at = 0; at < written.length(); at++) {
            boolean plain = written.charAt(at) != '_';
            text.write(plain ? written.charAt(at) : HexFormat.fromHexDigits(written, at + 1, at + 3));
            at += plain ? 0 : 2;
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
