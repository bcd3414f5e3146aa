package io.skep.swarm.compose;

import java.util.Set;

/**
 * An entry of {@code security_opt}, such as {@code label=disable}, {@code seccomp:profile.json} or {@code
 * no-new-privileges}.
 *
 * @param value empty if the entry has only a name
 */
public record SecurityOption(String name, String value) {

    private static final Set<String> THE_ENGINES_OWN = Set.of("", "builtin", "unconfined");

    /** Splits an entry at its first equals sign or, if it has none, at its first colon, which is the older syntax. */
    public static SecurityOption parse(String text) {
        int sign = text.indexOf(text.indexOf('=') < 0 ? ':' : '=');
        return sign < 0
                ? new SecurityOption(text, "")
                : new SecurityOption(text.substring(0, sign), text.substring(sign + 1));
    }

    /** Returns whether the value is the path of a seccomp profile, relative to the Compose file. */
    public boolean namesFile() {
        return name.equals("seccomp") && !THE_ENGINES_OWN.contains(value);
    }

    /** Formats this option with another value, as {@code name=value}. */
    String with(String other) {
        return name + "=" + other;
    }
}
