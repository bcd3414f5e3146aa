package io.skep.plans.hcl.lexer;

/**
 * Recognizes HCL identifiers: a Unicode ID_Start character or an underscore, followed by ID_Continue characters or
 * dashes.
 */
public final class Identifiers {
    private Identifiers() {}

    static boolean startsAt(String text, int offset) {
        char c = text.charAt(offset);
        if (c < 0x80) {
            return isLetter(c) || c == '_';
        }
        int first = text.codePointAt(offset);
        return Character.isUnicodeIdentifierStart(first);
    }

    static int findEnd(String text, int start) {
        int end = start;
        while (end < text.length()) {
            char c = text.charAt(end);
            if (c < 0x80) {
                if (!isLetter(c) && !(c >= '0' && c <= '9') && c != '_' && c != '-') {
                    break;
                }
                end++;
                continue;
            }
            int codePoint = text.codePointAt(end);
            if (!isIdentifierPart(codePoint)) {
                break;
            }
            end += Character.charCount(codePoint);
        }
        return end;
    }

    /** Returns whether the entire text is a single identifier. */
    public static boolean isIdentifier(String text) {
        return !text.isEmpty() && startsAt(text, 0) && findEnd(text, 0) == text.length();
    }

    private static boolean isLetter(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isIdentifierPart(int codePoint) {
        return Character.isUnicodeIdentifierPart(codePoint) && !Character.isIdentifierIgnorable(codePoint);
    }
}
