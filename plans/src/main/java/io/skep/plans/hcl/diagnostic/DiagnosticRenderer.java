package io.skep.plans.hcl.diagnostic;

import io.skep.plans.hcl.diagnostic.DiagnosticStyle.Part;
import io.skep.plans.text.GraphemeColumns;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders diagnostics for a terminal: heading, place, the source line with the place underlined, the values involved, the explanation
 * and the hint. Explanations are broken at the width given; source lines never are.
 */
public final class DiagnosticRenderer {
    private static final int MOST_LINES = 3;

    /** Longer source lines are cut. */
    public static final int MAX_LINE_LENGTH = 400;

    private final Sources sources;
    private final DiagnosticStyle paint;
    private final int width;

    public DiagnosticRenderer(Sources sources, DiagnosticStyle paint, int width) {
        this.sources = sources;
        this.paint = paint;
        this.width = width;
    }

    /** Without colours, 78 columns wide. */
    public static DiagnosticRenderer plain(Sources sources) {
        return new DiagnosticRenderer(sources, DiagnosticStyle.PLAIN, 78);
    }

    /** All of them, an empty line between two. */
    public String render(Iterable<Diagnostic> diagnostics) {
        List<String> rendered = new ArrayList<>();
        diagnostics.forEach(each -> rendered.add(render(each)));
        return String.join("\n", rendered);
    }

    /** One diagnostic, ending with a line break. */
    public String render(Diagnostic diagnostic) {
        List<String> lines = new ArrayList<>();
        lines.add(heading(diagnostic));
        lines.add("");
        diagnostic.subject().ifPresent(place -> snippet(place, lines));
        for (DiagnosticValue value : diagnostic.values()) {
            lines.add("    " + paint.paint(Part.VALUE, value.expression() + " is " + value.value()));
        }
        if (diagnostic.subject().isPresent() || !diagnostic.values().isEmpty()) {
            lines.add("");
        }
        lines.addAll(wrapped(diagnostic.detail()));
        diagnostic.hint().ifPresent(hint -> wrapped(hint).forEach(line -> lines.add(paint.paint(Part.HINT, line))));
        return String.join("\n", lines) + "\n";
    }

    private String heading(Diagnostic diagnostic) {
        String summary = diagnostic.summary();
        return switch (diagnostic.severity()) {
            case ERROR -> paint.paint(Part.ERROR_HEADING, "Error: " + summary);
            case WARNING -> paint.paint(Part.WARNING_HEADING, "Warning: " + summary);
        };
    }

    private void snippet(SourceRange place, List<String> lines) {
        String context = sources.context(place).map(block -> ", in " + block).orElse("");
        String where = "  on " + place.file() + " line " + place.start().line() + context + ":";
        lines.add(paint.paint(Part.PLACE, where));
        sources.file(place.file()).ifPresent(source -> sourceLines(source, place, lines));
    }

    private void sourceLines(SourceFile source, SourceRange place, List<String> lines) {
        int first = Math.min(place.start().line(), source.lineCount());
        int last = Math.min(place.end().line(), source.lineCount());
        if (last > first && place.end().column() == 1) {
            last--;
        }
        for (int number = first; number <= Math.min(last, first + MOST_LINES - 1); number++) {
            String label = "%4d: ".formatted(number);
            if (source.line(number).length() > MAX_LINE_LENGTH) {
                lines.add(paint.paint(Part.LINE_NUMBER, label) + excerpt(source.line(number), number, place));
                continue;
            }
            lines.add(paint.paint(Part.LINE_NUMBER, label) + source.line(number));
            lines.add(" ".repeat(label.length()) + underline(source.line(number), number, place));
        }
        if (last >= first + MOST_LINES) {
            lines.add("      ...");
        }
    }

    /** Returns the part of an overlong line where the problem starts. */
    private static String excerpt(String line, int number, SourceRange place) {
        int start = number == place.start().line() ? charOf(line, place.start().column()) : 0;
        int end = Math.min(line.length(), start + MAX_LINE_LENGTH);
        return (start > 0 ? "..." : "") + line.substring(start, end) + (end < line.length() ? "..." : "");
    }

    /** Keeps tabs and takes wide characters for two columns, so that the marks stand under what they mean. */
    private String underline(String line, int number, SourceRange place) {
        int start = number == place.start().line()
                ? charOf(line, place.start().column())
                : line.length() - line.stripLeading().length();
        int end = number == place.end().line() ? charOf(line, place.end().column()) : line.length();
        StringBuilder margin = new StringBuilder();
        for (char each : line.substring(0, start).toCharArray()) {
            margin.append(each == '\t' ? "\t" : TerminalWidth.blanks(each));
        }
        StringBuilder marks = new StringBuilder();
        for (char each : line.substring(start, Math.max(start, end)).toCharArray()) {
            marks.append(TerminalWidth.blanks(each).replace(' ', '^'));
        }
        return margin + paint.paint(Part.UNDERLINE, marks.isEmpty() ? "^" : marks.toString());
    }

    private static int charOf(String line, int column) {
        return GraphemeColumns.of(line).charOf(column);
    }

    private List<String> wrapped(String text) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : text.split("\n", -1)) {
            StringBuilder line = new StringBuilder();
            for (String word : paragraph.split(" ", -1)) {
                if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
                    lines.add(line.toString());
                    line.setLength(0);
                }
                line.append(line.isEmpty() ? "" : " ").append(word);
            }
            lines.add(line.toString());
        }
        return lines;
    }
}
