package io.skep.swarm.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Splits a command as Docker does, with quotes and backslashes and nothing else. Pure. */
public final class ShellWords {

    private ShellWords() {}

    /** Returns the words, or empty if a quote is not closed. */
    public static Optional<List<String>> split(String text) {
        return split(text, false);
    }

    /** Like {@link #split}, but a word that starts with {@code #} starts a comment, as in {@code docker stack deploy}. */
    public static Optional<List<String>> splitWithComments(String text) {
        return split(text, true);
    }

    private static Optional<List<String>> split(String text, boolean comments) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean begun = false;
        char quote = 0;
        for (int at = 0; at < text.length(); at++) {
            char each = text.charAt(at);
            if (comments && !begun && each == '#') {
                int end = text.indexOf('\n', at);
                at = end < 0 ? text.length() : end;
            } else if (each == '\\' && quote != '\'' && at + 1 < text.length()) {
                at++;
                word.append(text.charAt(at));
                begun = true;
            } else if (quote == 0 && (each == '\'' || each == '"')) {
                quote = each;
                begun = true;
            } else if (quote != 0 && each == quote) {
                quote = 0;
            } else if (quote == 0 && " \t\r\n".indexOf(each) >= 0) {
                if (begun) {
                    words.add(word.toString());
                    word.setLength(0);
                }
                begun = false;
            } else {
                word.append(each);
                begun = true;
            }
        }
        if (begun) {
            words.add(word.toString());
        }
        return quote == 0 ? Optional.of(words) : Optional.empty();
    }
}
