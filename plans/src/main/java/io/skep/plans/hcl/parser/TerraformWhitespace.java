package io.skep.plans.hcl.parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Removes whitespace from a template as Terraform does. It applies the {@code ~} markers first, so a line whose preceding
 * line break they removed keeps its indentation, and one whose indentation they removed leaves all others theirs.
 */
final class TerraformWhitespace {
    private TerraformWhitespace() {}

    /** Applies the markers to the pieces at the given positions, and then removes the common indentation if asked to. */
    static List<TemplatePiece> remove(
            List<TemplatePiece> pieces, Set<Integer> trimmedAtStart, Set<Integer> trimmedAtEnd, boolean dedent) {
        List<TemplatePiece> result = new ArrayList<>(pieces);
        for (int index = 0; index < result.size(); index++) {
            if (result.get(index) instanceof TemplatePiece.Text text) {
                String value = text.value();
                int start = trimmedAtStart.contains(index) ? indentWidth(value) : 0;
                int end = trimmedAtEnd.contains(index) ? trimmedEnd(text, start) : value.length();
                result.set(index, text.withValue(value.substring(start, end)));
            }
        }
        if (dedent) {
            removeIndent(result);
        }
        return result;
    }

    private static int trimmedEnd(TemplatePiece.Text text, int start) {
        String line = text.value();
        int end = line.length();
        while (end > start && isSpace(line.charAt(end - 1))) {
            end--;
        }
        // A marker trims one token. Two characters after a $ or %, Terraform's lexer makes a line break a token of its
        // own.
        boolean endsSourceLine =
                text.range().end().line() > text.range().start().line();
        boolean followsSign = line.startsWith("$", end - 1) || line.startsWith("%", end - 1);
        return endsSourceLine && followsSign && end + 2 == line.length() ? end + 1 : end;
    }

    private static void removeIndent(List<TemplatePiece> pieces) {
        List<Integer> indented = new ArrayList<>();
        int smallest = Integer.MAX_VALUE;
        for (int index = 0; index < pieces.size(); index++) {
            if (index > 0 && !endsLine(pieces.get(index - 1))) {
                continue;
            }
            if (!(pieces.get(index) instanceof TemplatePiece.Text text)) {
                return;
            }
            int width = indentWidth(text.value());
            if (width < text.value().length() || !endsLine(text)) {
                smallest = Math.min(smallest, width);
                indented.add(index);
            }
        }
        for (int index : indented) {
            TemplatePiece.Text text = (TemplatePiece.Text) pieces.get(index);
            pieces.set(index, text.withValue(text.value().substring(smallest)));
        }
    }

    private static boolean endsLine(TemplatePiece piece) {
        return piece instanceof TemplatePiece.Text text && text.value().endsWith("\n");
    }

    private static int indentWidth(String line) {
        int width = 0;
        while (width < line.length() && isSpace(line.charAt(width))) {
            width++;
        }
        return width;
    }

    /** Unicode's White_Space, which unlike Java's includes the no-break spaces. */
    private static boolean isSpace(char c) {
        return Character.isSpaceChar(c) || (c >= '\t' && c <= '\r') || c == 0x85;
    }
}
