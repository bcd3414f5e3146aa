package io.skep.drivers.generic.sshconfig;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of a configuration: a keyword and its words.
 *
 * @param place {@code file:line}, for messages
 * @param keyword in small letters
 */
record SshConfigLine(String place, String keyword, List<String> words) {

    /** A keyword, perhaps in quotes; then white space or one equals sign. */
    private static final Pattern FORM = Pattern.compile("\"?([A-Za-z0-9]+)\"?(?:[ \\t]*=[ \\t]*|[ \\t]+|$)(.*)");

    /** The lines of a file that say something; one that cannot be read is a {@link UserError}. */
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
            throw new UserError(place + ": this is no line of an ssh configuration: " + text);
        }
        String keyword = matcher.group(1).toLowerCase(Locale.ROOT);
        return new SshConfigLine(place, keyword, SshConfigTokenizer.of(matcher.group(2), place));
    }

    /** The first word; where there is none the line is wrong. */
    String word() {
        return first().orElseThrow(() -> new UserError(place + ": nothing stands behind " + keyword));
    }

    private Optional<String> first() {
        return words.stream().findFirst();
    }
}
