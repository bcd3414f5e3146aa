package io.skep.cli.terminal;

import io.skep.plans.hcl.diagnostic.DiagnosticRenderer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How wide the output may be, and whether to wrap it.
 *
 * @param columns the length that a line should not exceed
 * @param wrapsProse whether every message is wrapped. In a pipe, only diagnostics are wrapped, so that a script finds a
 *     message on one line.
 */
public record TextWidth(int columns, boolean wrapsProse) {

    /** The width in a pipe, and on a terminal of unknown size. */
    public static final TextWidth PIPE = new TextWidth(78, false);

    private static final int NARROWEST = 38;

    /** Longer lines are hard to read. */
    private static final int WIDEST = 100;

    /** Returns the width for a terminal, which leaves a margin. */
    public static TextWidth ofTerminal(int terminalColumns) {
        return new TextWidth(Math.clamp(terminalColumns - 2, NARROWEST, WIDEST), true);
    }

    /** Returns the width that is left beside an indentation. */
    public TextWidth indentedBy(int indentation) {
        return new TextWidth(columns - indentation, wrapsProse);
    }

    /** Wraps the paragraphs and list items of a message. Other indented lines are commands or output, and stay whole. */
    public String wrapMessage(String message) {
        if (!wrapsProse) {
            return message;
        }
        List<String> lines = new ArrayList<>();
        for (String line : message.split("\n", -1)) {
            if (line.stripLeading().startsWith("- ")) {
                lines.add(wrapLine(line, "  "));
            } else {
                lines.add(line.startsWith(" ") || line.startsWith("\t") ? line : wrapLine(line, ""));
            }
        }
        return String.join("\n", lines);
    }

    /** Wraps one line of prose. The lines that continue it get its indentation, followed by {@code hanging}. */
    public String wrapLine(String line, String hanging) {
        if (!wrapsProse || DiagnosticRenderer.visibleLength(line) <= columns) {
            return line;
        }
        String text = line.stripLeading();
        String indentation = line.substring(0, line.length() - text.length());
        // A command after "run:" gets a line of its own and is never wrapped, so that it can be copied.
        Matcher command = Pattern.compile("(?<=\\b[Rr]un:) ").matcher(text);
        int endOfProse = command.find() ? command.start() : text.length();
        List<String> lines = new ArrayList<>(DiagnosticRenderer.wrap(
                text.substring(0, endOfProse), columns - indentation.length() - hanging.length()));
        if (endOfProse < text.length()) {
            lines.add(" " + text.substring(endOfProse));
        }
        return lines.stream()
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n" + indentation + hanging, indentation, ""));
    }
}
