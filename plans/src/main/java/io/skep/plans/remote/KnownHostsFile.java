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
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A parsed OpenSSH known_hosts file, in the format of sshd(8), SSH_KNOWN_HOSTS FILE FORMAT. Supports plain, hashed and
 * wildcard names, {@code [name]:port}, {@code @revoked} and {@code @cert-authority}. A malformed line matches no host.
 */
public record KnownHostsFile(List<Line> lines) {

    /** The role of the key on a line. */
    public enum Mark {
        /** A host key. */
        HOST,
        /** The key of a certificate authority that signs host certificates. */
        AUTHORITY,
        /** A key that must not be accepted. */
        REVOKED
    }

    /** One key for one or more hosts. {@code number} is the 1-based line number, and {@code key} is in base64. */
    public record Line(int number, String names, String type, String key, Mark mark) {}

    /** Reads a file. One that is missing or not a regular file, such as /dev/null, lists no host. */
    public static KnownHostsFile read(Path file) throws IOException {
        return read(Files.isRegularFile(file) ? UserFiles.text(file) : "");
    }

    public static KnownHostsFile read(String content) {
        List<Line> lines = new ArrayList<>();
        String[] texts = content.split("\n", -1);
        for (int index = 0; index < texts.length; index++) {
            addLine(lines, index + 1, texts[index].strip());
        }
        return new KnownHostsFile(List.copyOf(lines));
    }

    /** Returns the lines that match an address and port, in file order. */
    public List<Line> of(String address, int port) {
        String name = port == 22 ? address : "[" + address + "]:" + port;
        return lines.stream().filter(line -> names(line.names, name)).toList();
    }

    private static void addLine(List<Line> lines, int number, String text) {
        if (text.isEmpty() || text.startsWith("#")) {
            return;
        }
        List<String> words = List.of(text.split("\\s+"));
        boolean marked = words.getFirst().startsWith("@");
        List<String> rest = marked ? words.subList(1, words.size()) : words;
        if (rest.size() >= 3 && base64(rest.get(2))) {
            Mark mark = marked ? mark(words.getFirst()) : Mark.HOST;
            lines.add(new Line(number, rest.get(0), rest.get(1), rest.get(2), mark));
        }
    }

    /** Parses a marker. An unknown marker counts as revoked, so that its key never gets more trust than intended. */
    private static Mark mark(String word) {
        return word.equals("@cert-authority") ? Mark.AUTHORITY : Mark.REVOKED;
    }

    private static boolean base64(String word) {
        return word.length() % 4 == 0 && word.matches("[A-Za-z0-9+/]+={0,2}");
    }

    private static boolean names(String patterns, String name) {
        if (patterns.startsWith("|1|")) {
            return hashedName(patterns, name);
        }
        boolean found = false;
        for (String pattern : patterns.split(",", -1)) {
            boolean refused = pattern.startsWith("!");
            if (wildcard(refused ? pattern.substring(1) : pattern).matcher(name).matches()) {
                if (refused) {
                    return false;
                }
                found = true;
            }
        }
        return found;
    }

    private static Pattern wildcard(String pattern) {
        StringBuilder expression = new StringBuilder();
        for (int index = 0; index < pattern.length(); index++) {
            char letter = pattern.charAt(index);
            switch (letter) {
                case '*' -> expression.append(".*");
                case '?' -> expression.append('.');
                default -> expression.append(Pattern.quote(String.valueOf(letter)));
            }
        }
        return Pattern.compile(expression.toString(), Pattern.CASE_INSENSITIVE);
    }

    private static boolean hashedName(String hashed, String name) {
        String[] parts = hashed.split("\\|", -1);
        if (parts.length != 4 || !base64(parts[2]) || !base64(parts[3])) {
            return false;
        }
        try {
            // The file format requires HMAC-SHA1. It only hides host names and authenticates nothing.
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(parts[2]), "HmacSHA1"));
            byte[] expected = Base64.getDecoder().decode(parts[3]);
            return MessageDigest.isEqual(expected, mac.doFinal(name.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime does not support HMAC-SHA1", missing);
        }
    }
}
