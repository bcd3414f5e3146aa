package io.skep.plans.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Loads the shell scripts that skep sends to hosts. */
public final class Scripts {

    private Scripts() {}

    /** Returns a script from a class's package, without indentation and comment lines, so a new comment changes no host. */
    public static String load(Class<?> owner, String name) {
        try (InputStream in = Objects.requireNonNull(owner.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("(?m)^ *(#.*\n)?", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
