package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands tokens such as {@code %h} and variables such as <code>${NAME}</code> in an argument. */
final class TokenExpansion {

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

    private static final Pattern TOKEN = Pattern.compile("%(.?)");

    private TokenExpansion() {}

    /**
     * Expands the percent tokens.
     *
     * @throws UserError if a token is not in {@code tokens}
     */
    static String expanded(String word, Map<Character, String> tokens, String place) {
        return TOKEN.matcher(word).replaceAll(found -> {
            char token = found.group(1).isEmpty() ? ' ' : found.group(1).charAt(0);
            String known = token == '%' ? "%" : tokens.get(token);
            if (known == null) {
                throw new UserError(place + ": unsupported token %" + token + " in \"" + word + "\"");
            }
            return Matcher.quoteReplacement(known);
        });
    }

    /**
     * Expands the environment variables.
     *
     * @throws UserError if a variable is not set
     */
    static String withVariables(String word, Map<String, String> environment, String place) {
        return VARIABLE.matcher(word).replaceAll(found -> {
            String value = environment.get(found.group(1));
            if (value == null) {
                throw new UserError(place + ": environment variable " + found.group(1) + " is not set");
            }
            return Matcher.quoteReplacement(value);
        });
    }
}
