package io.skep.swarm.compose;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Predicts how {@code docker stack deploy} interpolates a value. That command does not expand variables inside a
 * default, and accepts operators without braces. It tries the operators {@code :-}, {@code -}, {@code :?} and {@code ?}
 * in that order, and uses the first that occurs anywhere in the expression. Has no side effects.
 */
final class StackDeployInterpolation {

    private static final String VARIABLE = "[_a-zA-Z]\\w*+(?::?[-?][^}]*+)?";
    private static final Pattern REFERENCE = Pattern.compile("\\$(?:(\\$)|(" + VARIABLE + ")|\\{(" + VARIABLE + ")})?");

    private StackDeployInterpolation() {}

    /** Returns the expanded text, or empty if Docker refuses it. */
    static Optional<String> interpolate(String text, Function<String, Optional<String>> variables) {
        StringBuilder result = new StringBuilder();
        Matcher reference = REFERENCE.matcher(text);
        while (reference.find()) {
            String expression = reference.group(2) != null ? reference.group(2) : reference.group(3);
            Optional<String> value =
                    expression == null ? Optional.ofNullable(reference.group(1)) : evaluate(expression, variables);
            if (value.isEmpty()) {
                return Optional.empty();
            }
            reference.appendReplacement(result, Matcher.quoteReplacement(value.get()));
        }
        return Optional.of(reference.appendTail(result).toString());
    }

    private static Optional<String> evaluate(String expression, Function<String, Optional<String>> variables) {
        for (String operator : List.of(":-", "-", ":?", "?")) {
            int index = expression.indexOf(operator);
            if (index >= 0) {
                Optional<String> value = variables
                        .apply(expression.substring(0, index))
                        .filter(found -> !found.isEmpty() || !operator.startsWith(":"));
                return operator.endsWith("-")
                        ? value.or(() -> Optional.of(expression.substring(index + operator.length())))
                        : value;
            }
        }
        return Optional.of(variables.apply(expression).orElse(""));
    }
}
