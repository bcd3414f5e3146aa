package io.skep.swarm.stack.compose;

import java.util.Set;

/**
 * An entry of {@code security_opt}, such as {@code label=disable}, {@code seccomp:profile.json} or {@code
 * no-new-privileges}.
 *
 * @param value empty if the entry has only a name
 */
public record SecurityOption(String name, String value) {

    private static final Set<String> BUILT_IN_PROFILES = Set.of("", "builtin", "unconfined");

    /** Splits an entry at its first equals sign or, if it has none, at its first colon, which is the older syntax. */
    public static SecurityOption parse(String text) {
        int separator = text.indexOf(text.indexOf('=') < 0 ? ':' : '=');
        return separator < 0
                ? new SecurityOption(text, "")
                : new SecurityOption(text.substring(0, separator), text.substring(separator + 1));
    }

    /** Returns whether the value is the path of a seccomp profile, relative to the Compose file. */
    public boolean isProfileFile() {
        return name.equals("seccomp") && !BUILT_IN_PROFILES.contains(value);
    }

    /** Formats this option with another value, as {@code name=value}. */
    String formatWithValue(String newValue) {
        return name + "=" + newValue;
    }
}
