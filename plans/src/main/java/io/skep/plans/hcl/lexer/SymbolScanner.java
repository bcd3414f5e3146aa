package io.skep.plans.hcl.lexer;

import io.skep.plans.hcl.diagnostic.PastedText;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Scans operators and punctuation, and reports invalid characters with advice on how to fix them. */
final class SymbolScanner {
    /** All symbols, longest first. */
    private static final Map<String, TokenKind> SYMBOLS = symbols();

    private static final Map<Integer, String> ADVICE = Map.of(
            (int) '\'',
            "Single quotes are not valid. Write strings in double quotes (\").",
            (int) '`',
            "Backticks are not valid. Write strings in double quotes (\"), or use a heredoc (<<EOT) for long text.",
            (int) ';',
            "Semicolons are not valid. Write each attribute on its own line.",
            (int) '&',
            "A single \"&\" is not an operator. For a logical \"and\", write \"&&\".",
            (int) '|',
            "A single \"|\" is not an operator. For a logical \"or\", write \"||\".",
            (int) '^',
            "There is no \"^\" operator. To raise a number to a power, call pow(base, exponent).",
            (int) '$',
            "Outside a string, a reference is written without \"${\" and \"}\", for example var.name.",
            (int) '\r',
            "A carriage return without a line feed is not a valid line ending."
                    + " Save the file with LF or CRLF line endings.",
            0xFEFF,
            "A byte order mark is allowed only at the start of a file.");

    private SymbolScanner() {}

    static void scan(Lexer lexer) {
        TokenKind kind = singleCharKind(lexer);
        if (kind != null) {
            lexer.emit(kind, lexer.offset() + 1);
            return;
        }
        for (Map.Entry<String, TokenKind> symbol : SYMBOLS.entrySet()) {
            if (lexer.isAt(symbol.getKey())) {
                lexer.emit(symbol.getValue(), lexer.offset() + symbol.getKey().length());
                return;
            }
        }
        reportInvalid(lexer);
    }

    /**
     * Returns the token kind of the next symbol if it is a common single-character one, or null otherwise. This fast
     * path covers nearly all symbols.
     */
    private static @Nullable TokenKind singleCharKind(Lexer lexer) {
        char next = lexer.peek(1);
        return switch (lexer.peek(0)) {
            case ',' -> TokenKind.COMMA;
            case '(' -> TokenKind.PARENTHESIS_OPEN;
            case ')' -> TokenKind.PARENTHESIS_CLOSE;
            case '[' -> TokenKind.BRACKET_OPEN;
            case ']' -> TokenKind.BRACKET_CLOSE;
            case '=' -> next == '=' || next == '>' ? null : TokenKind.ASSIGN;
            case '.' -> next == '.' ? null : TokenKind.DOT;
            default -> null;
        };
    }

    private static void reportInvalid(Lexer lexer) {
        int start = lexer.offset();
        int codePoint = lexer.text().codePointAt(start);
        int end = codePoint == '\'' || codePoint == '`' || isCurlyQuote(codePoint)
                ? endOfQuoted(lexer.text(), start)
                : start + Character.charCount(codePoint);
        lexer.reporter().lexerError("Invalid character", advice(codePoint), start, end);
        lexer.emit(TokenKind.INVALID, end);
    }

    private static String advice(int codePoint) {
        String specificAdvice = ADVICE.get(codePoint);
        if (specificAdvice != null) {
            return specificAdvice;
        }
        if (PastedText.ODD_SPACE.matcher(Character.toString(codePoint)).matches()) {
            return "This is " + PastedText.describe((char) codePoint) + ". Replace it with a regular space.";
        }
        if (isCurlyQuote(codePoint)) {
            return "Curly quotes are not valid. Write strings in straight double quotes (\").";
        }
        String description = Character.isISOControl(codePoint)
                ? "This control character"
                : "\"" + Character.toString(codePoint) + "\"";
        return description + " (U+%04X) is not valid here.".formatted(codePoint);
    }

    private static boolean isCurlyQuote(int codePoint) {
        return codePoint >= 0x2018 && codePoint <= 0x201F;
    }

    /** Returns the end of a string in the wrong kind of quotes, such as 'this', so that it is reported only once. */
    private static int endOfQuoted(String text, int start) {
        for (int index = start + 1; index < text.length() && text.charAt(index) != '\n'; index++) {
            boolean closes = isCurlyQuote(text.charAt(start))
                    ? isCurlyQuote(text.charAt(index))
                    : text.charAt(index) == text.charAt(start);
            if (closes) {
                return index + 1;
            }
        }
        return start + 1;
    }

    private static Map<String, TokenKind> symbols() {
        Map<String, TokenKind> symbols = new LinkedHashMap<>();
        symbols.put("...", TokenKind.ELLIPSIS);
        symbols.put("=>", TokenKind.ARROW);
        symbols.put("::", TokenKind.DOUBLE_COLON);
        for (String operator : new String[] {"==", "!=", ">=", "<=", "&&", "||"}) {
            symbols.put(operator, TokenKind.OPERATOR);
        }
        symbols.put("=", TokenKind.ASSIGN);
        symbols.put(",", TokenKind.COMMA);
        symbols.put("(", TokenKind.PARENTHESIS_OPEN);
        symbols.put(")", TokenKind.PARENTHESIS_CLOSE);
        symbols.put("[", TokenKind.BRACKET_OPEN);
        symbols.put("]", TokenKind.BRACKET_CLOSE);
        symbols.put("?", TokenKind.QUESTION);
        symbols.put(":", TokenKind.COLON);
        symbols.put(".", TokenKind.DOT);
        for (String operator : new String[] {">", "<", "+", "-", "*", "/", "%", "!"}) {
            symbols.put(operator, TokenKind.OPERATOR);
        }
        return symbols;
    }
}
