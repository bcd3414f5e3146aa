package io.skep.cli.terminal;

import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Escapes characters that a terminal would interpret, using the notation of the topology language and JSON, so that
 * text cannot alter the screen.
 */
public final class ControlCharacters {

    /**
     * Matches the escape sequences for colors and text styles that keep text legible. Excludes concealed text, black
     * text and background colors.
     */
    private static final Pattern STYLE =
            Pattern.compile("\u001b\\[(?:(?:0?[0-4]|2[2-4]|3[1-79]|9[0-7])(?:;|(?=m))){0,4}m");

    private ControlCharacters() {}

    /**
     * Escapes every control character except line feeds and tabs. Also escapes Unicode bidirectional controls, which
     * reorder text.
     */
    public static String escape(String text) {
        return escape(text, () -> false);
    }

    /**
     * Escapes a name, including its line feeds and tabs, which could otherwise be used to forge lines of skep's output.
     */
    public static String escapeName(Object name) {
        return escape(name.toString()).replace("\n", "\\n").replace("\t", "\\t");
    }

    /**
     * Escapes as {@link #escape(String)} does, but keeps color codes if {@code keepStyles} returns true. The supplier
     * is called only when the text contains a color code.
     */
    public static String escape(String text, BooleanSupplier keepStyles) {
        StringBuilder escaped = new StringBuilder(text.length());
        for (int index = 0; index < text.length(); index++) {
            char character = text.charAt(index);
            if (!isControl(character) || (startsStyle(text, index) && keepStyles.getAsBoolean())) {
                escaped.append(character);
            } else {
                escaped.append(character == '\r' ? "\\r" : "\\u%04x".formatted((int) character));
            }
        }
        return escaped.toString();
    }

    private static boolean startsStyle(String text, int index) {
        return STYLE.matcher(text).region(index, text.length()).lookingAt();
    }

    private static boolean isControl(char character) {
        boolean isBidiControl =
                (character >= 0x202a && character <= 0x202e) || (character >= 0x2066 && character <= 0x2069);
        return isBidiControl || (Character.isISOControl(character) && character != '\n' && character != '\t');
    }
}
