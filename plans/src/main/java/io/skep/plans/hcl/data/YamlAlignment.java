package io.skep.plans.hcl.data;

import org.jspecify.annotations.Nullable;

/**
 * Maps each char of a scalar's parsed value to its offset in the source. The two can differ because the parser folds
 * line breaks and indentation and resolves escapes.
 */
final class YamlAlignment {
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
