package io.skep.plans.remote;

import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A parsed OpenSSH known_hosts file, in the format of sshd(8), SSH_KNOWN_HOSTS FILE FORMAT. Supports plain, hashed and
 * wildcard names, {@code [name]:port}, {@code @revoked} and {@code @cert-authority}. A malformed line matches no host.
 */
public record KnownHostsFile(List<Line> lines) {

    /** The role of the key on a line. */
    public enum Marker {
        /** A host key. */
        HOST,
        /** The key of a certificate authority that signs host certificates. */
        AUTHORITY,
        /** A key that must not be accepted. */
        REVOKED
    }

    /** One key for one or more hosts. {@code number} is the 1-based line number, and {@code key} is in base64. */
    public record Line(int number, String hostPatterns, String type, String key, Marker parseMarker) {}

    /** Reads a file. One that is missing or not a regular file, such as /dev/null, lists no host. */
    public static KnownHostsFile read(Path file) throws IOException {
        return read(Files.isRegularFile(file) ? UserFiles.readText(file) : "");
    }

    /** Parses the content of a known_hosts file. */
    public static KnownHostsFile read(String content) {
        List<Line> lines = new ArrayList<>();
        String[] rawLines = content.split("\n", -1);
        for (int index = 0; index < rawLines.length; index++) {
            addLine(lines, index + 1, rawLines[index].strip());
        }
        return new KnownHostsFile(List.copyOf(lines));
    }

    /** Returns the lines that match an address and port, in file order. */
    public List<Line> linesFor(String address, int port) {
        String name = port == 22 ? address : "[" + address + "]:" + port;
        return lines.stream()
                .filter(line -> matchesHost(line.hostPatterns, name))
                .toList();
    }

    private static void addLine(List<Line> lines, int number, String text) {
        if (text.isEmpty() || text.startsWith("#")) {
            return;
        }
        List<String> fields = List.of(text.split("\\s+"));
        boolean hasMarker = fields.getFirst().startsWith("@");
        List<String> rest = hasMarker ? fields.subList(1, fields.size()) : fields;
        if (rest.size() >= 3 && isBase64(rest.get(2))) {
            Marker marker = hasMarker ? parseMarker(fields.getFirst()) : Marker.HOST;
            lines.add(new Line(number, rest.get(0), rest.get(1), rest.get(2), marker));
        }
    }

    /** Parses a marker. An unknown marker counts as revoked, so that its key never gets more trust than intended. */
    private static Marker parseMarker(String field) {
        return field.equals("@cert-authority") ? Marker.AUTHORITY : Marker.REVOKED;
    }

    private static boolean isBase64(String field) {
        return field.length() % 4 == 0 && field.matches("[A-Za-z0-9+/]+={0,2}");
    }

    private static boolean matchesHost(String patterns, String name) {
        if (patterns.startsWith("|1|")) {
            return matchesHashedName(patterns, name);
        }
        List<String> inLowerCase = List.of(patterns.toLowerCase(Locale.ROOT).split(",", -1));
        return new HostPatterns(inLowerCase).matchesHost(name.toLowerCase(Locale.ROOT));
    }

    private static boolean matchesHashedName(String hashed, String name) {
        String[] parts = hashed.split("\\|", -1);
        if (parts.length != 4 || !isBase64(parts[2]) || !isBase64(parts[3])) {
            return false;
        }
        try {
            // The file format requires HMAC-SHA1. It only hides host names and authenticates nothing.
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(parts[2]), "HmacSHA1"));
            byte[] expected = Base64.getDecoder().decode(parts[3]);
            return MessageDigest.isEqual(expected, mac.doFinal(name.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support HMAC-SHA1", e);
        }
    }
}
