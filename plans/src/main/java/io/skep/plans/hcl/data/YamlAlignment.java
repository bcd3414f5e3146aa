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
    private int at;

    private YamlAlignment(String source, int start, int end, char quote) {
        this.source = source;
        this.at = start;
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
            char letter = value.charAt(index);
            skipContinuations();
            boolean escape = quote == '"' && at < end && source.charAt(at) == '\\';
            if (escape) {
                offsets[index] = at;
                at = Math.min(end, at + escapeLength());
                if (Character.isHighSurrogate(letter) && index + 1 < value.length()) {
                    index++;
                    offsets[index] = offsets[index - 1];
                }
            } else if (isSpace(letter)) {
                offsets[index] = at;
                boolean last = index + 1 == value.length() || !isSpace(value.charAt(index + 1));
                at += at < end && isSpace(source.charAt(at)) ? 1 : 0;
                if (last) {
                    skipSpace();
                }
            } else {
                skipSpace();
                if (at >= end || source.charAt(at) != letter) {
                    return null;
                }
                offsets[index] = at;
                at += quote == '\'' && letter == '\'' ? 2 : 1;
            }
        }
        offsets[value.length()] = Math.min(at, end);
        return offsets;
    }

    /** Skips escaped line breaks, which join two lines and add nothing to the value. */
    private void skipContinuations() {
        while (quote == '"' && (source.startsWith("\\\n", at) || source.startsWith("\\\r\n", at))) {
            at++;
            skipSpace();
        }
    }

    private void skipSpace() {
        while (at < end && isSpace(source.charAt(at))) {
            at++;
        }
    }

    private int escapeLength() {
        char kind = at + 1 < end ? source.charAt(at + 1) : ' ';
        return switch (kind) {
            case 'x' -> 4;
            case 'u' -> 6;
            case 'U' -> 10;
            default -> 2;
        };
    }

    private static boolean isSpace(char letter) {
        return letter == ' ' || letter == '\t' || letter == '\n' || letter == '\r';
    }
}
