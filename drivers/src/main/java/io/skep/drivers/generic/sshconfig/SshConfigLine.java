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
        return new SshConfigLine(location, keyword, SshConfigTokenizer.tokenize(matcher.group(2), location));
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
}
