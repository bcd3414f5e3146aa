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

/** A SHA-256 or SHA-512 in hexadecimal, told apart by its length. */
record Checksum(String hex) {

    Checksum {
        hex = hex.toLowerCase(Locale.ROOT);
    }

    static boolean isOne(String text) {
        return text.matches("[0-9a-fA-F]{64}|[0-9a-fA-F]{128}");
    }

    /** What a list as of {@code sha512sum} says of a file. */
    static Optional<Checksum> listed(String lines, String name) {
        return lines.lines()
                .map(line -> line.strip().split("\\s+\\*?", 2))
                .filter(pair -> pair.length == 2 && isOne(pair[0]) && pair[1].equals(name))
                .map(pair -> new Checksum(pair[0]))
                .findFirst();
    }

    /** Fails when a file is another one. */
    void check(Path file, String source) {
        if (!matches(file)) {
            throw new UserError("The image " + source + " is not the one its checksum is of (" + hex.substring(0, 12)
                    + "...); correct checksum = or image =.");
        }
    }

    boolean matches(Path file) {
        MessageDigest digest = digest(hex.length() == 64 ? "SHA-256" : "SHA-512");
        try (InputStream content = Files.newInputStream(file)) {
            byte[] part = new byte[1 << 20];
            for (int read = content.read(part); read >= 0; read = content.read(part)) {
                digest.update(part, 0, read);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read " + file, failed);
        }
        return HexFormat.of().formatHex(digest.digest()).equals(hex);
    }

    static String of(String algorithm, String text) {
        return HexFormat.of().formatHex(digest(algorithm).digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java has no " + algorithm, missing);
        }
    }
}
