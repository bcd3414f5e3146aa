package io.skep.drivers.vm;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

        try (InputStream content = Files.newInputStream(file)) {
            return Digests.hex(hex.length() == 64 ? "SHA-256" : "SHA-512", content)
                    .equals(hex);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
