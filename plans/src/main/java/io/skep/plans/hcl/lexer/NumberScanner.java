package io.skep.plans.hcl.lexer;

/** Scans numbers such as {@code 12}, {@code 1.5} and {@code 2e-3}. A leading sign is a separate operator token. */
final class NumberScanner {
    /** Far longer than any real number. Keeps malicious input from causing unbounded arithmetic. */
    private static final int MAX_LENGTH = 1000;

    private static final int MAX_EXPONENT = 1000;

    private NumberScanner() {}

    static void scan(Lexer lexer) {
        String text = lexer.text();
        int start = lexer.offset();
        int end = skipDigits(text, start);
        int exponentStart = -1;
        if (charAt(text, end) == '.' && isDigit(charAt(text, end + 1))) {
            end = skipDigits(text, end + 1);
        }
        if (charAt(text, end) == 'e' || charAt(text, end) == 'E') {
            int signLength = charAt(text, end + 1) == '+' || charAt(text, end + 1) == '-' ? 1 : 0;
            if (isDigit(charAt(text, end + 1 + signLength))) {
                exponentStart = end + 1;
                end = skipDigits(text, end + 1 + signLength);
            }
        }
        validateAndEmit(lexer, start, exponentStart, end);
    }

    private static void validateAndEmit(Lexer lexer, int start, int exponentStart, int end) {
        String text = lexer.text();
        int suffixEnd = end < text.length() ? Identifiers.findEnd(text, end) : end;
        if (suffixEnd > end && text.charAt(end) != '-') {
            lexer.reporter()
                    .lexerError(
                            "Invalid number",
                            "A number consists of decimal digits, with \".\" before a fraction and \"e\" before an exponent."
                                    + " A name or unit cannot follow it directly. Write a value with a unit in quotes.",
                            start,
                            suffixEnd);
            lexer.emit(TokenKind.INVALID, suffixEnd);
        } else if (end - start > MAX_LENGTH
                || (exponentStart >= 0 && isExponentTooLarge(text.substring(exponentStart, end)))) {
            lexer.reporter()
                    .lexerError(
                            "Number out of range",
                            "Numbers may have up to " + MAX_LENGTH + " digits and exponents up to " + MAX_EXPONENT
                                    + ".",
                            start,
                            end);
            lexer.emit(TokenKind.INVALID, end);
        } else {
            lexer.emit(TokenKind.NUMBER, end);
        }
    }

    private static boolean isExponentTooLarge(String exponent) {
        return exponent.length() > 5 || Math.abs(Integer.parseInt(exponent)) > MAX_EXPONENT;
    }

    private static int skipDigits(String text, int start) {
        int end = start;
        while (isDigit(charAt(text, end))) {
            end++;
        }
        return end;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private static char charAt(String text, int index) {
        return index < text.length() ? text.charAt(index) : '\0';
    }
}
