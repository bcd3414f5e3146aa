package io.skep.swarm.compose;

import java.util.Set;

/**
 * One of {@code security_opt}: {@code label=disable}, {@code seccomp:profile.json}, {@code no-new-privileges}.
 *
 * @param value empty where only the name is written
 */
public record SecurityOption(String name, String value) {

    private static final Set<String> THE_ENGINES_OWN = Set.of("", "builtin", "unconfined");

    /** The equals sign separates where there is one, else the colon, as in the files of former days. */
    public static SecurityOption parse(String text) {
        int sign = text.indexOf(text.indexOf('=') < 0 ? ':' : '=');
        return sign < 0
                ? new SecurityOption(text, "")
                : new SecurityOption(text.substring(0, sign), text.substring(sign + 1));
    }

    /** Whether its value is the path of a file beside the Compose file. */
    public boolean namesFile() {
        return name.equals("seccomp") && !THE_ENGINES_OWN.contains(value);
    }

    /** The same with another value, as it is written. */
    String with(String other) {
        return name + "=" + other;
    }
}
