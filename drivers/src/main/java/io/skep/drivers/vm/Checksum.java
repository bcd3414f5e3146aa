package io.skep.drivers.vm;

import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/** A SHA-256 or SHA-512 checksum in hexadecimal. Its length determines the algorithm. */
record Checksum(String hex) {

    Checksum {
        hex = hex.toLowerCase(Locale.ROOT);
    }

    static boolean isValid(String text) {
        return text.matches("[0-9a-fA-F]{64}|[0-9a-fA-F]{128}");
    }

    /** Finds a file's checksum in a list in the format of {@code sha512sum}. */
    static Optional<Checksum> findInList(String lines, String name) {
        return lines.lines()
                .map(line -> line.strip().split("\\s+\\*?", 2))
                .filter(pair -> pair.length == 2 && isValid(pair[0]) && pair[1].equals(name))
                .map(pair -> new Checksum(pair[0]))
                .findFirst();
    }

    /** Throws a {@link UserError} if the file does not match this checksum. */
    void verify(Path file, String source) {
        if (!matches(file)) {
            throw new UserError("The image " + source + " does not match its checksum (" + hex.substring(0, 12)
                    + "...). Correct the checksum or image setting.");
        }
    }

    boolean matches(Path file) {
        MessageDigest digest = digest(hex.length() == 64 ? "SHA-256" : "SHA-512");
        try (InputStream content = Files.newInputStream(file)) {
            byte[] buffer = new byte[1 << 20];
            for (int read = content.read(buffer); read >= 0; read = content.read(buffer)) {
                digest.update(buffer, 0, read);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
        return HexFormat.of().formatHex(digest.digest()).equals(hex);
    }

    static String hexDigest(String algorithm, String text) {
        return HexFormat.of().formatHex(digest(algorithm).digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not support " + algorithm, e);
        }
    }
}
