package io.skep.plans.core.model.secret;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values that a stack takes from an env file or the shell. They are secrets because any of them may be a password.
 * Most are not, so output is searched only for those that cannot be taken for ordinary text.
 */
public final class OutsideSecrets {
    /** The name under which a source captures the variable's name. It marks the secret as a value from outside. */
    public static final String VARIABLE = "outside_variable";

    /** The same for a variable that the user has called a secret, and that is then treated like any other secret. */
    public static final String DECLARED = "sensitive_variable";

    /** A few characters, one word, a small number or an IPv4 address. */
    private static final Pattern PLAIN =
            Pattern.compile(".{0,5}|\\p{L}\\p{Ll}{0,11}|\\p{Lu}{1,12}|\\d{1,6}|\\d{1,3}(\\.\\d{1,3}){3}");

    private static final Pattern URL_PASSWORD = Pattern.compile("://[^/\\s:]*+:([^/\\s]+)@");

    private OutsideSecrets() {}

    /** Returns the value of a variable of skep's environment. */
    public static Secret ofShell(String name, String text) {
        return new Secret(
                Values.text(text),
                new Source("environment(" + VARIABLE + ")", Entries.NONE.with(VARIABLE, Values.text(name))));
    }

    /** Returns whether a secret is a value from outside, or is computed from no other secret. */
    public static boolean isOutside(Value value) {
        return switch (value) {
            case Secret secret -> isOutside(secret.source());
            case Masked masked -> isOutside(masked.source());
            default -> false;
        };
    }

    private static boolean isOutside(Source source) {
        List<Value> parts = partsOf(source).toList();
        return !source.captured().entries().containsKey(DECLARED)
                && (isVariable(source) || !parts.isEmpty())
                && parts.stream().allMatch(OutsideSecrets::isOutside);
    }

    /** Returns whether a source reads a variable, and does not only join or split others. */
    public static boolean isVariable(Source source) {
        return source.captured().entries().containsKey(VARIABLE);
    }

    /** Returns the secrets that a secret is computed from. */
    public static Stream<Value> partsOf(Source source) {
        return OpaqueValues.leaves(source.captured()).filter(OpaqueValues::isSecret);
    }

    /** Returns what to hide of a value wherever it turns up: the value, and the password if it is a URL. */
    public static Stream<String> distinctiveTexts(String value) {
        return Stream.concat(
                        Stream.of(value.strip()),
                        URL_PASSWORD.matcher(value).results().map(url -> url.group(1)))
                .filter(text -> !PLAIN.matcher(text).matches());
    }
}
