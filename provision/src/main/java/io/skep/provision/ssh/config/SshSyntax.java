package io.skep.provision.ssh.config;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.ValuePrinter;
import java.nio.file.Path;

/** Writes text so that OpenSSH reads it as one literal value. See ssh_config(5). */
public final class SshSyntax {
    private static final String UNSAFE_IN_ALIAS = "^-|[^\\p{L}\\p{N}_.+-]";

    private SshSyntax() {}

    /**
     * Returns a name that is safe to use as a {@code Host} alias. That keyword takes patterns and has no escapes, so
     * unsafe characters are replaced with underscores. If any are, a short digest is appended so that different names
     * get different aliases.
     */
    public static String alias(String name) {
        String safe = name.replaceAll(UNSAFE_IN_ALIAS, "_");
        return safe.equals(name) && !name.isEmpty()
                ? name
                : safe + "-" + Sha256.hex(name).substring(0, 6);
    }

    /** Returns the value, quoted if necessary. */
    static String quoteIfNeeded(String text) {
        return text.matches("[\\w.:%@+-]+") ? text : quote(text);
    }

    /** Escapes a value of a setting that expands {@code %} tokens. */
    static String escapeTokens(String text) {
        return requireSingleLine(text).replace("%", "%%");
    }

    /** Returns a quoted path. */
    static String path(Path path) {
        String text = path.toAbsolutePath().toString();
        if (text.contains("${")) {
            throw new UserError("Cannot write the path " + text + " to ssh_config: ssh reads \"${\" as the start of an"
                    + " environment variable. Rename the file or directory.");
        }
        return quote(escapeTokens(text));
    }

    /**
     * Returns the text unchanged.
     *
     * @throws UserError if it contains a control character, which ssh_config cannot escape
     */
    static String requireSingleLine(String text) {
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new UserError("Cannot write " + ValuePrinter.quote(text)
                    + " to ssh_config: it contains a control character. Correct the host's driver block.");
        }
        return text;
    }

    private static String quote(String text) {
        return '"' + requireSingleLine(text).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
