package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces what stands for something else in a word: {@code %h}, <code>${NAME}</code>. */
final class TokenExpansion {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

    private static final Pattern TOKEN = Pattern.compile("%(.?)");

    private TokenExpansion() {}

    /** The word with its tokens replaced; one that is not among them is a {@link UserError}. */
    static String expanded(String word, Map<Character, String> tokens, String place) {
        return TOKEN.matcher(word).replaceAll(found -> {
            char token = found.group(1).isEmpty() ? ' ' : found.group(1).charAt(0);
            String known = token == '%' ? "%" : tokens.get(token);
            if (known == null) {
                throw new UserError(place + ": %" + token + " is not understood in \"" + word + "\"");
            }
            return Matcher.quoteReplacement(known);
        });
    }

    /** The word with variables of the environment replaced; one that is not set is a {@link UserError}. */
    static String withVariables(String word, Map<String, String> environment, String place) {
        return VARIABLE.matcher(word).replaceAll(found -> {
            String value = environment.get(found.group(1));
            if (value == null) {
                throw new UserError(place + ": the variable " + found.group(1) + " of the environment is not set");
            }
            return Matcher.quoteReplacement(value);
        });
    }
}
