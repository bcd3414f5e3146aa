package io.skep.plans.hcl.diagnostic;

import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognizes what a copy from a web page or a chat leaves in a file: a Markdown code fence, or a character that only
 * looks like a space. Its errors quote nothing from the file, so they can be shown for one that holds sensitive values.
 */
public final class PastedText {
    /** Matches one of Unicode's other spaces, including those without a width. */
    public static final Pattern ODD_SPACE = Pattern.compile("[\\p{Zs}\\u200B\\u2060&&[^ ]]");

    private static final Pattern FENCE = Pattern.compile("\\h*+(```++|~~~++)\\h*+[\\w.+-]*+\\h*+");

    private PastedText() {}

    public static boolean isFence(String line) {
        return FENCE.matcher(line).matches();
    }

    /** Passes on a parser's diagnostics. If pasting caused one, only that is reported, because most others follow from it. */
    public static void report(SourceFile source, Diagnostics found, Diagnostics diagnostics) {
        causeOf(source, found).ifPresentOrElse(diagnostics::add, () -> diagnostics.addInSourceOrder(found));
    }

    /** Returns the first fence or odd space at which a parser has reported an error. */
    public static Optional<Diagnostic> causeOf(SourceFile source, Diagnostics found) {
        return found.list().stream()
                .filter(Diagnostic::isError)
                .flatMap(error -> error.subject().stream())
                .map(SourceRange::start)
                .sorted()
                .flatMap(position -> causeAt(source, position).stream())
                .findFirst();
    }

    private static Optional<Diagnostic> causeAt(SourceFile source, SourcePosition position) {
        if (isFence(source.line(position.line()))) {
            return Optional.of(fence(source, position.line()));
        }
        boolean isAtSpace = ODD_SPACE
                .matcher(source.text())
                .region(position.offset(), source.text().length())
                .lookingAt();
        return isAtSpace ? Optional.of(oddSpace(source, position.offset())) : Optional.empty();
    }

    /** Returns the error for the fence on a line. */
    public static Diagnostic fence(SourceFile source, int line) {
        int start = source.lineStart(line);
        return Diagnostic.error(
                        "Markdown code fence",
                        "This line is a Markdown code fence, as if the text was pasted from a web page or a chat.",
                        source.range(start, start + source.line(line).length()))
                .withHint("Remove the opening and the closing fence, and any text around them.");
    }

    /** Returns the error for the odd space at an offset. */
    public static Diagnostic oddSpace(SourceFile source, int offset) {
        char space = source.text().charAt(offset);
        long count =
                source.text().chars().filter(character -> character == space).count();
        SourceRange range = source.range(offset, offset + 1);
        return Diagnostic.error(
                        "Invalid character",
                        "Column " + range.start().column() + " has " + describe(space)
                                + ", which does not count as a space.",
                        range)
                .withHint("Replace it with a regular space."
                        + (count == 1
                                ? ""
                                : " The file has " + count + " of them, as text from a web page often does."));
    }

    /** Names an odd space, such as {@code a no-break space (U+00A0)}. */
    public static String describe(char space) {
        String name = Character.getName(space).toLowerCase(Locale.ROOT);
        return (name.matches("[aeio].*") ? "an " : "a ") + name + " (U+%04X)".formatted((int) space);
    }
}
