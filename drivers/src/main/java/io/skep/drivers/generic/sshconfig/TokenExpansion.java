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
    static String expandTokens(String arg, Map<Character, String> tokens, String location) {
        return TOKEN.matcher(arg).replaceAll(match -> {
            char token = match.group(1).isEmpty() ? ' ' : match.group(1).charAt(0);
            String replacement = token == '%' ? "%" : tokens.get(token);
            if (replacement == null) {
                throw new UserError(location + ": unsupported token %" + token + " in \"" + arg + "\"");
            }
            return Matcher.quoteReplacement(replacement);
        });
    }

    /**
     * Expands the environment variables.
     *
     * @throws UserError if a variable is not set
     */
    static String expandVariables(String arg, Map<String, String> environment, String location) {
        return VARIABLE.matcher(arg).replaceAll(match -> {
            String value = environment.get(match.group(1));
            if (value == null) {
                throw new UserError(location + ": environment variable " + match.group(1) + " is not set");
            }
            return Matcher.quoteReplacement(value);
        });
    }
}
