package io.skep.plans.remote;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A list of OpenSSH's patterns, as in a {@code Host} line or in known_hosts. A host matches if at least one plain
 * pattern and no negated ({@code !}) pattern matches it. Case matters.
 */
public record HostPatterns(List<String> patterns) {

    public boolean matchesHost(String host) {
        boolean matched = false;
        for (String pattern : patterns) {
            boolean negated = pattern.startsWith("!");
            if (matches(negated ? pattern.substring(1) : pattern, host)) {
                if (negated) {
                    return false;
                }
                matched = true;
            }
        }
        return matched;
    }

    /** Returns whether the text matches a pattern with the wildcards {@code *} and {@code ?}. */
    public static boolean matches(String pattern, String text) {
        StringBuilder regex = new StringBuilder();
        pattern.codePoints()
                .forEach(codePoint -> regex.append(
                        switch (codePoint) {
                            case '*' -> ".*";
                            case '?' -> ".";
                            default -> Pattern.quote(Character.toString(codePoint));
                        }));
        return Pattern.compile(regex.toString(), Pattern.DOTALL).matcher(text).matches();
    }
}
