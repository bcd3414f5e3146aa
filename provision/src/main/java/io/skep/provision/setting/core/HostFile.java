package io.skep.provision.setting.core;

import io.skep.plans.core.format.Sha256;
import java.util.Base64;
import java.util.Optional;

/**
 * What is at a path on a host.
 *
 * @param status the type and permissions, as in {@code st_mode}
 * @param modified seconds since the epoch
 * @param fingerprint identifies a file's content or a link's target; empty unless the query asked for it
 * @param base64 empty unless the query asked for the content, skep does not have it, and it is not too large
 */
public record HostFile(
        String path,
        int status,
        long uid,
        long gid,
        long size,
        long modified,
        String owner,
        String group,
        String fingerprint,
        Optional<String> base64) {

    /** The fingerprint of a path where there is nothing. */
    public static final String NONE = "none";

    private static final String LINK = "link ";

    // The bits of st_mode that give a file's type, and their values.
    private static final int TYPE_BITS = 0170000;
    private static final int REGULAR = 0100000;
    private static final int DIRECTORY = 0040000;
    private static final int SYMBOLIC_LINK = 0120000;

    /** Reads the fields that {@code say_file} prints. An owner or group without a name is given by its ID. */
    static HostFile parse(String path, String status, Optional<String> fingerprint, Optional<String> content) {
        String[] fields = status.split("\t", -1);
        return new HostFile(
                path,
                Integer.parseInt(fields[0], 16),
                Long.parseLong(fields[1]),
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                Long.parseLong(fields[4]),
                fields[5].equals("UNKNOWN") ? fields[1] : fields[5],
                fields[6].equals("UNKNOWN") ? fields[2] : fields[6],
                fingerprint.orElse(""),
                content);
    }

    /** Returns a content's fingerprint, which is what {@code sha256sum} prints. */
    public static String fingerprintOf(byte[] content) {
        return withDigest(Sha256.hex(content));
    }

    public static String withDigest(String sha256) {
        return sha256 + "  -";
    }

    public static String linkTo(String target) {
        return LINK + target;
    }

    public static String fingerprintOf(Optional<HostFile> file) {
        return file.map(HostFile::fingerprint).orElse(NONE);
    }

    public boolean isRegular() {
        return (status & TYPE_BITS) == REGULAR;
    }

    public boolean isDirectory() {
        return (status & TYPE_BITS) == DIRECTORY;
    }

    public boolean isLink() {
        return (status & TYPE_BITS) == SYMBOLIC_LINK;
    }

    public int mode() {
        return status & 07777;
    }

    public Optional<byte[]> content() {
        return base64.map(Base64.getDecoder()::decode);
    }

    public Optional<String> target() {
        return isLink() && fingerprint.startsWith(LINK)
                ? Optional.of(fingerprint.substring(LINK.length()))
                : Optional.empty();
    }

    /** Describes the file where a plan cannot show its content. */
    public String describe() {
        return "(" + target().map("a link to "::concat).orElse(isRegular() ? "a file of " + size + " bytes" : "no file")
                + ")";
    }

    @Override
    public String toString() {
        return path;
    }
}
