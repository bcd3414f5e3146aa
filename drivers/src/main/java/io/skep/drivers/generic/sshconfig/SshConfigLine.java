package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of an OpenSSH configuration: a keyword and its arguments.
 *
 * @param location {@code file:line}, for error messages
 * @param keyword the keyword in lower case
 */
record SshConfigLine(String location, String keyword, List<String> args) {

    /** Matches an optionally quoted keyword, followed by whitespace or one equals sign. */
    private static final Pattern SYNTAX = Pattern.compile("\"?([A-Za-z0-9]+)\"?(?:[ \\t]*=[ \\t]*|[ \\t]+|$)(.*)");

    /**
     * Parses a file, skipping blank lines and comments.
     *
     * @throws UserError if a line is malformed
     */
    static List<SshConfigLine> parseAll(String file, String content) {
        List<SshConfigLine> lines = new ArrayList<>();
        String[] rawLines = content.split("\\r?\\n", -1);
        for (int index = 0; index < rawLines.length; index++) {
            String text = rawLines[index].strip();
            if (!text.isEmpty() && !text.startsWith("#")) {
                lines.add(parseLine(file + ":" + (index + 1), text));
            }
        }
        return lines;
    }

    private static SshConfigLine parseLine(String location, String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            throw new UserError(location + ": invalid ssh configuration line: " + text);
        }
        String keyword = matcher.group(1).toLowerCase(Locale.ROOT);
        return new SshConfigLine(location, keyword, Tokenizer.tokenize(matcher.group(2), location));
    }

    /**
     * Returns the first argument.
     *
     * @throws UserError if the line has no argument
     */
    String firstArg() {
        return findFirstArg().orElseThrow(() -> new UserError(location + ": " + keyword + " requires an argument"));
    }

    private Optional<String> findFirstArg() {
        return args.stream().findFirst();
    }

    /**
     * Splits a line into arguments as OpenSSH does. Supports single and double quotes, backslash escapes for quotes and
     * backslashes, and a trailing comment.
     */
    private static final class Tokenizer {

        private final String text;
        private final String location;
        private int position;

        private Tokenizer(String text, String location) {
            this.text = text;
            this.location = location;
        }

        /**
         * Returns the arguments in the text.
         *
         * @throws UserError naming {@code location} if a quote is not closed
         */
        static List<String> tokenize(String text, String location) {
            return new Tokenizer(text, location).readTokens();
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
}
