package io.skep.drivers.generic.sshconfig;

import java.util.List;
import java.util.regex.Pattern;

/** The patterns of a {@code Host} line: one must match, and none that begins with {@code !}. */
record HostPatterns(List<String> patterns) {

    boolean match(String host) {
        boolean found = false;
        for (String pattern : patterns) {
            boolean negated = pattern.startsWith("!");
            if (matches(negated ? pattern.substring(1) : pattern, host)) {
                if (negated) {
                    return false;
                }
                found = true;
            }
        }
        return found;
    }

    /** Whether a text is of a pattern with {@code *} and {@code ?}. */
    static boolean matches(String pattern, String text) {
        StringBuilder expression = new StringBuilder();
        pattern.codePoints()
                .forEach(letter -> expression.append(
                        switch (letter) {
                            case '*' -> ".*";
                            case '?' -> ".";
                            default -> Pattern.quote(Character.toString(letter));
                        }));
        return Pattern.compile(expression.toString(), Pattern.DOTALL)
                .matcher(text)
                .matches();
    }
}
