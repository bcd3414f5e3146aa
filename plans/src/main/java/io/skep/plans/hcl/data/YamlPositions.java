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

    /**
     * Maps each char of a scalar's parsed value to its offset in the source. The two can differ because the parser folds
     * line breaks and indentation and resolves escapes.
     */
    private static final class YamlAlignment {
        private final String source;
        private final int end;
        private final char quote;
        private int position;

        private YamlAlignment(String source, int start, int end, char quote) {
            this.source = source;
            this.position = start;
            this.end = end;
            this.quote = quote;
        }

        /**
         * Returns the source offset of each char of the value, followed by the offset of its end. Returns null if the value
         * does not match the source.
         *
         * @param quote the quote character around the scalar, or NUL if there is none
         */
        static int @Nullable [] offsets(String value, String source, int start, int end, char quote) {
            return new YamlAlignment(source, start, end, quote).offsets(value);
        }

        private int @Nullable [] offsets(String value) {
            int[] offsets = new int[value.length() + 1];
            for (int index = 0; index < value.length(); index++) {
                char character = value.charAt(index);
                skipContinuations();
                boolean isEscape = quote == '"' && position < end && source.charAt(position) == '\\';
                if (isEscape) {
                    offsets[index] = position;
                    position = Math.min(end, position + escapeLength());
                    if (Character.isHighSurrogate(character) && index + 1 < value.length()) {
                        index++;
                        offsets[index] = offsets[index - 1];
                    }
                } else if (isSpace(character)) {
                    offsets[index] = position;
                    boolean isLastSpace = index + 1 == value.length() || !isSpace(value.charAt(index + 1));
                    position += position < end && isSpace(source.charAt(position)) ? 1 : 0;
                    if (isLastSpace) {
                        skipSpace();
                    }
                } else {
                    skipSpace();
                    if (position >= end || source.charAt(position) != character) {
                        return null;
                    }
                    offsets[index] = position;
                    position += quote == '\'' && character == '\'' ? 2 : 1;
                }
            }
            offsets[value.length()] = Math.min(position, end);
            return offsets;
        }

        /** Skips escaped line breaks, which join two lines and add nothing to the value. */
        private void skipContinuations() {
            while (quote == '"' && (source.startsWith("\\\n", position) || source.startsWith("\\\r\n", position))) {
                position++;
                skipSpace();
            }
        }

        private void skipSpace() {
            while (position < end && isSpace(source.charAt(position))) {
                position++;
            }
        }

        private int escapeLength() {
            char kind = position + 1 < end ? source.charAt(position + 1) : ' ';
            return switch (kind) {
                case 'x' -> 4;
                case 'u' -> 6;
                case 'U' -> 10;
                default -> 2;
            };
        }

        private static boolean isSpace(char character) {
            return character == ' ' || character == '\t' || character == '\n' || character == '\r';
        }
    }
}
