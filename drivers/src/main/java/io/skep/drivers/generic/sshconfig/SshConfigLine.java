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
 * @param place {@code file:line}, for error messages
 * @param keyword the keyword in lower case
 */
record SshConfigLine(String place, String keyword, List<String> words) {

    /** Matches an optionally quoted keyword, followed by whitespace or one equals sign. */
    private static final Pattern FORM = Pattern.compile("\"?([A-Za-z0-9]+)\"?(?:[ \\t]*=[ \\t]*|[ \\t]+|$)(.*)");

    /**
     * Parses a file, skipping blank lines and comments.
     *
     * @throws UserError if a line is malformed
     */
    static List<SshConfigLine> of(String file, String content) {
        List<SshConfigLine> lines = new ArrayList<>();
        String[] texts = content.split("\\r?\\n", -1);
        for (int index = 0; index < texts.length; index++) {
            String text = texts[index].strip();
            if (!text.isEmpty() && !text.startsWith("#")) {
                lines.add(line(file + ":" + (index + 1), text));
            }
        }
        return lines;
    }

    private static SshConfigLine line(String place, String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new UserError(place + ": invalid ssh configuration line: " + text);
        }
        String keyword = matcher.group(1).toLowerCase(Locale.ROOT);
        return new SshConfigLine(place, keyword, SshConfigTokenizer.of(matcher.group(2), place));
    }

    /**
     * Returns the first argument.
     *
     * @throws UserError if the line has no argument
     */
    String word() {
        return first().orElseThrow(() -> new UserError(place + ": " + keyword + " requires an argument"));
    }

    private Optional<String> first() {
        return words.stream().findFirst();
    }
}
