package io.skep.plans.hcl.data;

import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Maps the characters of a scalar to their positions in the file. Falls back to the whole scalar if there is no exact
 * mapping.
 */
final class YamlPositions {
    private YamlPositions() {}

    static SourceFragment fragment(ScalarEvent scalar, SourceRange range, SourceFile source) {
        String value = scalar.getValue();
        int quoteLength = scalar.isPlain() ? 0 : 1;
        int start = range.start().offset() + quoteLength;
        int end = range.end().offset() - quoteLength;
        if (end - start == value.length() && source.text().startsWith(value, start)) {
            return SourceFragment.of(source, start, end);
        }
        int[] offsets = scalar.getScalarStyle() == ScalarStyle.LITERAL
                ? literalOffsets(value, range, source)
                : alignedOffsets(scalar, start, end, source);
        return offsets == null
                ? new SourceFragment(value, (first, last) -> range)
                : new SourceFragment(value, (first, last) -> source.range(offsets[first], offsets[last]));
    }

    private static int @Nullable [] alignedOffsets(ScalarEvent scalar, int start, int end, SourceFile source) {
        boolean folded = scalar.getScalarStyle() == ScalarStyle.FOLDED;
        int first = folded ? source.text().indexOf('\n', start) + 1 : start;
        int last = folded ? end + 1 : end;
        char quote = switch (scalar.getScalarStyle()) {
            case DOUBLE_QUOTED -> '"';
            case SINGLE_QUOTED -> '\'';
            case PLAIN, LITERAL, FOLDED, JSON_SCALAR_STYLE -> '\0';
        };
        return YamlAlignment.offsets(
                scalar.getValue(),
                source.text(),
                first,
                Math.min(last, source.text().length()),
                quote);
    }

    /**
     * Returns the offsets for a {@code |} scalar, whose lines match the source except for indentation, or null on a
     * mismatch.
     */
    private static int @Nullable [] literalOffsets(String value, SourceRange range, SourceFile source) {
        int[] offsets = new int[value.length() + 1];
        int line = range.start().line() + 1;
        int position = 0;
        int lastEnd = range.start().offset();
        while (position < value.length()) {
            int end = value.indexOf('\n', position) < 0 ? value.length() : value.indexOf('\n', position);
            String text = value.substring(position, end);
            if (line > source.lineCount() || !source.line(line).endsWith(text)) {
                return null;
            }
            int start = source.lineStart(line) + source.line(line).length() - text.length();
            for (int index = position; index <= end; index++) {
                offsets[index] = start + index - position;
            }
            lastEnd = start + text.length();
            position = end + 1;
            line++;
        }
        offsets[value.length()] = lastEnd;
        return offsets;
    }
}
