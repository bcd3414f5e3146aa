package io.skep.swarm.stack.compose.variables;

import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Splits a command into words as Docker does, honoring only quotes and backslashes. Has no side effects. */
public final class ShellWords {

    /** A quoted text, an escaped character or any other character of a word. */
    private static final String PIECE = "(?s:'[^']*'|\"(?:[^\"\\\\]|\\\\.)*\"|\\\\.|\\\\$|[^ \\t\\r\\n'\"\\\\])";

    /** {@link #split} in the topology language, for a command that is known only at apply. {@code %s} is the command. */
    public static final String EXPRESSION = "/* Every quote in a command must be closed. */ [for word in regexall("
            + ValuePrinter.quote(PIECE + "+") + ", regex(" + ValuePrinter.quote("^(?:" + PIECE + "|[ \\t\\r\\n])*$")
            + ", %s)) : join(\"\", [for piece in regexall(" + ValuePrinter.quote(PIECE) + ", word) :"
            + " startswith(piece, \"'\") ? trim(piece, \"'\") : replace(piece, "
            + ValuePrinter.quote("/(?s)\\\\(.)|\"/") + ", \"$1\")])]";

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
        boolean inWord = false;
        char quote = 0;
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            if (comments && !inWord && character == '#') {
                int end = text.indexOf('\n', index);
                index = end < 0 ? text.length() : end;
            } else if (character == '\\' && quote != '\'' && index + 1 < text.length()) {
                index++;
                word.append(text.charAt(index));
                inWord = true;
            } else if (quote == 0 && (character == '\'' || character == '"')) {
                quote = character;
                inWord = true;
            } else if (quote != 0 && character == quote) {
                quote = 0;
            } else if (quote == 0 && " \t\r\n".indexOf(character) >= 0) {
                if (inWord) {
                    words.add(word.toString());
                    word.setLength(0);
                }
                inWord = false;
            } else {
                word.append(character);
                inWord = true;
            }
        }
        if (inWord) {
            words.add(word.toString());
        }
        return quote == 0 ? Optional.of(words) : Optional.empty();
    }
}
