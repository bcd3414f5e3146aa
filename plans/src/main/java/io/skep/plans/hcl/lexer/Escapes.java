package io.skep.plans.hcl.lexer;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the escape sequences in template text: <code>$${</code> and <code>%%{</code> in all templates, and backslash
 * escapes in quoted strings. Also quotes text so that the lexer reads it back unchanged.
 */
public final class Escapes {
    private final SyntaxErrors reporter;

    public Escapes(SyntaxErrors reporter) {
        this.reporter = reporter;
    }

    /**
     * Returns the number of chars to consume as a unit at an offset, so that the lexer does not find a terminator
     * inside an escape sequence.
     */
    static int lengthAt(String text, int offset, boolean quoted) {
        char first = text.charAt(offset);
        if ((first == '$' || first == '%')
                && offset + 2 < text.length()
                && text.charAt(offset + 1) == first
                && text.charAt(offset + 2) == '{') {
            return 3;
        }
        boolean isBackslashEscape = quoted && first == '\\' && offset + 1 < text.length();
        return isBackslashEscape && text.charAt(offset + 1) != '\n' && text.charAt(offset + 1) != '\r' ? 2 : 1;
    }

    /**
     * Returns the text of a TEXT token with its escape sequences resolved. Invalid sequences are reported and omitted.
     */
    public String resolve(String text, Token token, boolean quoted) {
        StringBuilder resolved = new StringBuilder(token.end() - token.start());
        int offset = token.start();
        while (offset < token.end()) {
            int length = lengthAt(text, offset, quoted);
            if (length == 3) {
                resolved.append(text, offset + 1, offset + 3);
            } else if (quoted && text.charAt(offset) == '\\') {
                length = resolveBackslash(text, offset, token.end(), resolved);
            } else {
                resolved.append(text.charAt(offset));
            }
            offset += length;
        }
        return resolved.toString();
    }

    private int resolveBackslash(String text, int offset, int end, StringBuilder resolved) {
        char letter = offset + 1 < end ? text.charAt(offset + 1) : '\0';
        if (letter == 'u' || letter == 'U') {
            return resolveUnicode(text, offset, end, letter == 'u' ? 4 : 8, resolved);
        }
        String replacement = simpleEscape(letter);
        if (replacement == null) {
            reporter.error(
                    "Invalid escape sequence",
                    "A backslash must be followed by n, r, t, \\, \", u with four hexadecimal digits, or U with eight."
                            + " For a literal backslash, write \"\\\\\".",
                    reporter.range(offset, Math.min(offset + 2, end)));
            return Math.min(2, end - offset);
        }
        resolved.append(replacement);
        return 2;
    }

    private static @Nullable String simpleEscape(char letter) {
        return switch (letter) {
            case 'n' -> "\n";
            case 'r' -> "\r";
            case 't' -> "\t";
            case '"' -> "\"";
            case '\\' -> "\\";
            default -> null;
        };
    }

    private int resolveUnicode(String text, int offset, int end, int digits, StringBuilder resolved) {
        int digitsEnd = offset + 2;
        while (digitsEnd < end && digitsEnd < offset + 2 + digits && HexFormat.isHexDigit(text.charAt(digitsEnd))) {
            digitsEnd++;
        }
        boolean complete = digitsEnd == offset + 2 + digits;
        long codePoint = complete ? Long.parseLong(text.substring(offset + 2, digitsEnd), 16) : -1;
        boolean surrogate = codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
        if (!complete || codePoint > Character.MAX_CODE_POINT || surrogate) {
            reporter.error(
                    "Invalid escape sequence",
                    complete
                            ? "This is not a valid Unicode code point. The maximum is U+10FFFF, and surrogates are not allowed."
                            : "\"\\" + text.charAt(offset + 1) + "\" must be followed by " + digits
                                    + " hexadecimal digits.",
                    reporter.range(offset, digitsEnd));
        } else {
            resolved.appendCodePoint((int) codePoint);
        }
        return digitsEnd - offset;
    }

    /** Returns the text as a quoted HCL string, escaping everything that would end the string or change its value. */
    public static String quote(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2).append('"');
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '$', '%' -> out.append(c).append(text.startsWith("{", index + 1) ? String.valueOf(c) : "");
                default -> {
                    if (Character.isISOControl(c) || c == '\uFEFF') {
                        out.append("\\u%04X".formatted((int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        return out.append('"').toString();
    }
}
