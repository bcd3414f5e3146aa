package io.skep.drivers.generic.sshconfig;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The patterns of a {@code Host} line. A host matches if at least one plain pattern and no negated ({@code !}) pattern
 * matches it.
 */
record HostPatterns(List<String> patterns) {

    boolean matchesHost(String host) {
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
    static boolean matches(String pattern, String text) {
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
