package io.skep.swarm.compose;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Predicts what {@code docker stack deploy} makes of a value. It does not expand variables inside a default, takes operators
 * without braces too, and splits at the first kind of operator that occurs anywhere. Pure.
 */
final class StackInterpolation {

    private static final String VARIABLE = "[_a-zA-Z]\\w*+(?::?[-?][^}]*+)?";
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:(\\$)|(" + VARIABLE + ")|\\{(" + VARIABLE + ")})?");

    private StackInterpolation() {}

    /** Returns the expanded text, or empty if Docker refuses it. */
    static Optional<String> of(String text, Function<String, Optional<String>> variables) {
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        while (reference.find()) {
            String inner = reference.group(2) != null ? reference.group(2) : reference.group(3);
            Optional<String> value = inner == null ? Optional.ofNullable(reference.group(1)) : value(inner, variables);
            if (value.isEmpty()) {
                return Optional.empty();
            }
            reference.appendReplacement(result, Matcher.quoteReplacement(value.get()));
        }
        return Optional.of(reference.appendTail(result).toString());
    }

    private static Optional<String> value(String inner, Function<String, Optional<String>> variables) {
        for (String operator : List.of(":-", "-", ":?", "?")) {
            int at = inner.indexOf(operator);
            if (at >= 0) {
                Optional<String> value = variables
                        .apply(inner.substring(0, at))
                        .filter(found -> !found.isEmpty() || !operator.startsWith(":"));
                return operator.endsWith("-")
                        ? value.or(() -> Optional.of(inner.substring(at + operator.length())))
                        : value;
            }
        }
        return Optional.of(variables.apply(inner).orElse(""));
    }
}
