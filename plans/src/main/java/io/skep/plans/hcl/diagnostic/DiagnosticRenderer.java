package io.skep.plans.hcl.diagnostic;

import io.skep.plans.hcl.diagnostic.DiagnosticStyle.Part;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceFile.GraphemeColumns;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Renders diagnostics for a terminal: the heading, the location, the source line with the problem underlined, the
 * values involved, the detail and the hint. The detail and hint are wrapped at the given width; source lines are never
 * wrapped.
 */
public final class DiagnosticRenderer {
    private static final int MAX_SNIPPET_LINES = 3;

    /** The length beyond which source lines are truncated. */
    public static final int MAX_LINE_LENGTH = 400;

    private final Sources sources;
    private final DiagnosticStyle style;
    private final int width;
    private final boolean wrapsHeadings;

    /** Creates a renderer that keeps each heading on one line, where a script finds it. */
    public DiagnosticRenderer(Sources sources, DiagnosticStyle style, int width) {
        this(sources, style, width, /* wrapsHeadings= */ false);
    }

    public DiagnosticRenderer(Sources sources, DiagnosticStyle style, int width, boolean wrapsHeadings) {
        this.sources = sources;
        this.style = style;
        this.width = width;
        this.wrapsHeadings = wrapsHeadings;
    }

    /** Returns a renderer without colors that wraps at 78 columns. */
    public static DiagnosticRenderer plain(Sources sources) {
        return new DiagnosticRenderer(sources, DiagnosticStyle.PLAIN, 78);
    }

    /** Renders all diagnostics, separated by blank lines. */
    public String render(Iterable<Diagnostic> diagnostics) {
        List<String> rendered = new ArrayList<>();
        diagnostics.forEach(diagnostic -> rendered.add(render(diagnostic)));
        return String.join("\n", rendered);
    }

    /** Renders one diagnostic. The result ends with a newline. */
    public String render(Diagnostic diagnostic) {
        List<String> lines = new ArrayList<>();
        lines.add(heading(diagnostic));
        lines.add("");
        diagnostic.subject().ifPresent(range -> appendSnippet(range, lines));
        for (DiagnosticValue value : diagnostic.values()) {
            lines.add("    " + style.apply(Part.VALUE, value.expression() + " is " + value.value()));
        }
        if (diagnostic.subject().isPresent() || !diagnostic.values().isEmpty()) {
            lines.add("");
        }
        lines.addAll(wrap(diagnostic.detail(), width));
        diagnostic.hint().ifPresent(hint -> wrapHint(hint).forEach(line -> lines.add(style.apply(Part.HINT, line))));
        return String.join("\n", lines) + "\n";
    }

    /** An indented line is code or a command. It stays whole, so that it can be copied. */
    private List<String> wrapHint(String hint) {
        return Stream.of(hint.split("\n", -1))
                .flatMap(line -> line.startsWith("  ") ? Stream.of(line) : wrap(line, width).stream())
                .toList();
    }

    private String heading(Diagnostic diagnostic) {
        String heading = (diagnostic.isError() ? "Error: " : "Warning: ") + diagnostic.summary();
        String text = wrapsHeadings ? String.join("\n  ", wrap(heading, width)) : heading;
        return switch (diagnostic.severity()) {
            case ERROR -> style.apply(Part.ERROR_HEADING, text);
            case WARNING ->
                style.apply(diagnostic.risk().isHazard() ? Part.HAZARD_HEADING : Part.WARNING_HEADING, text)
                        + diagnostic
                                .tag()
                                .map(tag -> separatorBefore(tag, text) + style.apply(Part.LOCATION, tag.label()))
                                .orElse("");
        };
    }

    private String separatorBefore(WarningTag tag, String heading) {
        return (heading.lines().toList().getLast() + " " + tag.label()).length() <= width ? " " : "\n  ";
    }

    private void appendSnippet(SourceRange range, List<String> lines) {
        String context = sources.context(range).map(block -> ", in " + block).orElse("");
        String location = "  on " + range.file() + " line " + range.start().line() + context + ":";
        lines.add(style.apply(Part.LOCATION, location));
        sources.file(range.file()).ifPresent(source -> appendSourceLines(source, range, lines));
    }

    private void appendSourceLines(SourceFile source, SourceRange range, List<String> lines) {
        int first = Math.min(range.start().line(), source.lineCount());
        int last = Math.min(range.end().line(), source.lineCount());
        // A range that ends at the start of a line covers nothing on that line.
        if (last > first && range.end().column() == 1) {
            last--;
        }
        for (int lineNumber = first; lineNumber <= Math.min(last, first + MAX_SNIPPET_LINES - 1); lineNumber++) {
            String label = "%4d: ".formatted(lineNumber);
            if (source.line(lineNumber).length() > MAX_LINE_LENGTH) {
                lines.add(style.apply(Part.LINE_NUMBER, label) + excerpt(source.line(lineNumber), lineNumber, range));
                continue;
            }
            lines.add(style.apply(Part.LINE_NUMBER, label) + source.line(lineNumber));
            lines.add(" ".repeat(label.length()) + underline(source.line(lineNumber), lineNumber, range));
        }
        if (last >= first + MAX_SNIPPET_LINES) {
            lines.add("      ...");
        }
    }

    /** Returns the part of an overlong line where the problem starts. */
    private static String excerpt(String line, int lineNumber, SourceRange range) {
        int start = lineNumber == range.start().line()
                ? charOffset(line, range.start().column())
                : 0;
        int end = Math.min(line.length(), start + MAX_LINE_LENGTH);
        return (start > 0 ? "..." : "") + line.substring(start, end) + (end < line.length() ? "..." : "");
    }

    /**
     * Returns the carets that underline the range. Preserves tabs and counts wide characters as two columns, so that
     * the carets line up with the source.
     */
    private String underline(String line, int lineNumber, SourceRange range) {
        int start = lineNumber == range.start().line()
                ? charOffset(line, range.start().column())
                : line.length() - line.stripLeading().length();
        int end =
                lineNumber == range.end().line() ? charOffset(line, range.end().column()) : line.length();
        StringBuilder margin = new StringBuilder();
        for (char c : line.substring(0, start).toCharArray()) {
            margin.append(c == '\t' ? "\t" : spacesFor(c));
        }
        StringBuilder carets = new StringBuilder();
        for (char c : line.substring(start, Math.max(start, end)).toCharArray()) {
            carets.append(spacesFor(c).replace(' ', '^'));
        }
        return margin + style.apply(Part.UNDERLINE, carets.isEmpty() ? "^" : carets.toString());
    }

    private static int charOffset(String line, int column) {
        return GraphemeColumns.of(line).charOffset(column);
    }

    /** Breaks a text into lines between words. A longer word, or a command in backticks, gets a line of its own. */
    public static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        for (String paragraph : text.split("\n", -1)) {
            StringBuilder line = new StringBuilder();
            for (String word : words(paragraph)) {
                if (!line.isEmpty() && visibleLength(line + " " + word) > width) {
                    lines.add(line.toString());
                    line.setLength(0);
                }
                line.append(line.isEmpty() ? "" : " ").append(word);
            }
            lines.add(line.toString());
        }
        return lines;
    }

    /** Returns the length of a text without its color codes. */
    public static int visibleLength(String text) {
        return text.indexOf('\u001b') < 0
                ? text.length()
                : text.replaceAll("\u001b\\[[\\d;]*m", "").length();
    }

    /** Splits at spaces, except within backticks, so that a command can be copied from one line. */
    private static List<String> words(String paragraph) {
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int index = 0; index < paragraph.length(); index++) {
            if (paragraph.charAt(index) == '`') {
                index = Math.max(index, paragraph.indexOf('`', index + 1));
            } else if (paragraph.charAt(index) == ' ') {
                words.add(paragraph.substring(start, index));
                start = index + 1;
            }
        }
        words.add(paragraph.substring(start));
        return words;
    }

    /**
     * Returns a space for each terminal column of a {@code char}. Each half of a surrogate pair counts as one of the pair's
     * two columns.
     */
    private static String spacesFor(char c) {
        return switch (Character.getType(c)) {
            case Character.NON_SPACING_MARK, Character.ENCLOSING_MARK, Character.FORMAT -> "";
            default -> isWide(c) ? "  " : " ";
        };
    }

    /** Returns whether the character is East Asian or full-width, approximating Unicode's East Asian Width property. */
    private static boolean isWide(char c) {
        return (c >= 0x1100 && c <= 0x115F)
                || (c >= 0x2E80 && c <= 0xA4CF)
                || (c >= 0xAC00 && c <= 0xD7A3)
                || (c >= 0xF900 && c <= 0xFAFF)
                || (c >= 0xFE30 && c <= 0xFE4F)
                || (c >= 0xFF00 && c <= 0xFF60)
                || (c >= 0xFFE0 && c <= 0xFFE6);
    }
}
