package io.skep.cli.terminal;

/** Sanitizes untrusted text, so that a host's output cannot move the cursor or change the colors of the terminal. */
public final class TextSanitizer {
    private TextSanitizer() {}

    /** Returns the text after the last carriage return of the last line, without control characters. */
    public static String lastLine(String text) {
        String last = text.strip().lines().reduce("", (_, line) -> line);
        return stripControls(last.substring(last.lastIndexOf('\r') + 1)).strip();
    }

    /** Returns all lines, without control characters other than newlines. */
    public static String allLines(String text) {
        return text.lines()
                .map(TextSanitizer::stripControls)
                .reduce((joined, next) -> joined + "\n" + next)
                .orElse("");
    }

    private static String stripControls(String line) {
        return line.replaceAll("\u001b\\[[0-9;?]*[A-Za-z]", "")
                .replace('\t', ' ')
                .replaceAll("\\p{Cntrl}", "");
    }
}
