package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a line into arguments as OpenSSH does. Supports single and double quotes, backslash escapes for quotes and
 * backslashes, and a trailing comment.
 */
final class SshConfigTokenizer {

    private final String text;
    private final String location;
    private int position;

    private SshConfigTokenizer(String text, String location) {
        this.text = text;
        this.location = location;
    }

    /**
     * Returns the arguments in the text.
     *
     * @throws UserError naming {@code location} if a quote is not closed
     */
    static List<String> tokenize(String text, String location) {
        return new SshConfigTokenizer(text, location).readTokens();
    }

    private List<String> readTokens() {
        List<String> tokens = new ArrayList<>();
        while (true) {
            while (position < text.length() && isBlank(text.charAt(position))) {
                position++;
            }
            if (position == text.length() || text.charAt(position) == '#') {
                return tokens;
            }
            tokens.add(readToken());
        }
    }

    private String readToken() {
        StringBuilder token = new StringBuilder();
        char quote = 0;
        while (position < text.length() && (quote != 0 || !isBlank(text.charAt(position)))) {
            char c = text.charAt(position);
            if (c == '\\' && position + 1 < text.length() && isEscapable(text.charAt(position + 1), quote)) {
                token.append(text.charAt(position + 1));
                position++;
            } else if (quote == 0 && (c == '"' || c == '\'')) {
                quote = c;
            } else if (c == quote && quote != 0) {
                quote = 0;
            } else {
                token.append(c);
            }
            position++;
        }
        if (quote != 0) {
            throw new UserError(location + ": missing closing quote " + quote);
        }
        return token.toString();
    }

    private static boolean isEscapable(char c, char quote) {
        return c == '\\' || c == '"' || c == '\'' || (quote == 0 && c == ' ');
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }
}
