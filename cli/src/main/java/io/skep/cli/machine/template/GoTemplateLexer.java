package io.skep.cli.machine.template;

import io.skep.cli.machine.template.GoTemplateToken.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a template into tokens. Drops comments, and whitespace next to the trim markers {@code {{-} and {@code -}}}.
 */
final class GoTemplateLexer {
    private static final String OPEN = "{{";
    private static final String CLOSE = "}}";
    private static final String SIGNS = "|(),";

    private final String text;
    private final List<GoTemplateToken> tokens = new ArrayList<>();
    private int place;
    private boolean trims;

    private GoTemplateLexer(String text) {
        this.text = text;
    }

    static List<GoTemplateToken> tokens(String text) {
        return new GoTemplateLexer(text).run();
    }

    private List<GoTemplateToken> run() {
        while (place < text.length()) {
            int open = text.indexOf(OPEN, place);
            String before = text.substring(place, open < 0 ? text.length() : open);
            place = open < 0 ? text.length() : open + OPEN.length();
            boolean trimsBefore = open >= 0 && text.startsWith("- ", place);
            if (trims) {
                before = before.stripLeading();
            }
            trims = false;
            if (trimsBefore) {
                before = before.stripTrailing();
                place += 1;
            }
            if (!before.isEmpty()) {
                tokens.add(new GoTemplateToken(Kind.TEXT, before));
            }
            if (open >= 0) {
                action();
            }
        }
        tokens.add(new GoTemplateToken(Kind.END, ""));
        return tokens;
    }

    private void action() {
        if (text.startsWith("/*", place)) {
            int end = text.indexOf("*/", place);
            if (end < 0) {
                throw new GoTemplateException("template: :1: unclosed comment");
            }
            place = end + 2;
            if (!closes()) {
                throw new GoTemplateException("template: :1: comment ends before closing delimiter");
            }
            return;
        }
        while (!closes()) {
            if (place >= text.length()) {
                throw new GoTemplateException("template: :1: unclosed action");
            }
            tokens.add(word());
        }
        tokens.add(new GoTemplateToken(Kind.CLOSE, CLOSE));
    }

    /** Consumes the closing delimiter if it is at the current position, and returns whether it was. */
    private boolean closes() {
        int end = place;
        if (text.startsWith(" -" + CLOSE, end)) {
            trims = true;
            end += 2;
        }
        if (!text.startsWith(CLOSE, end)) {
            return false;
        }
        place = end + CLOSE.length();
        return true;
    }

    private GoTemplateToken word() {
        int start = place;
        char first = text.charAt(place++);
        if (Character.isWhitespace(first)) {
            return new GoTemplateToken(Kind.SPACE, " ");
        }
        if (first == '"' || first == '`') {
            return quoted(first);
        }
        if (SIGNS.indexOf(first) >= 0 || first == '=') {
            return new GoTemplateToken(Kind.SIGN, String.valueOf(first));
        }
        if (first == ':' && place < text.length() && text.charAt(place) == '=') {
            place++;
            return new GoTemplateToken(Kind.SIGN, ":=");
        }
        boolean number = Character.isDigit(first)
                || ((first == '-' || first == '+') && place < text.length() && Character.isDigit(text.charAt(place)));
        while (place < text.length() && continues(text.charAt(place), number)) {
            place++;
        }
        String word = text.substring(start, place);
        if (number) {
            return new GoTemplateToken(Kind.NUMBER, word);
        }
        return switch (first) {
            case '.' -> word.length() == 1 ? new GoTemplateToken(Kind.DOT, word) : new GoTemplateToken(Kind.FIELD, word.substring(1));
            case '$' -> new GoTemplateToken(Kind.VARIABLE, word);
            default -> {
                if (!Character.isLetter(first) && first != '_') {
                    throw new GoTemplateException("template: :1: unexpected \"" + first + "\" in command");
                }
                yield new GoTemplateToken(Kind.WORD, word);
            }
        };
    }

    private static boolean continues(char next, boolean number) {
        return Character.isLetterOrDigit(next) || next == '_' || (number && next == '.');
    }

    private GoTemplateToken quoted(char quote) {
        StringBuilder inner = new StringBuilder();
        while (true) {
            if (place >= text.length()) {
                throw new GoTemplateException("template: :1: unterminated quoted string");
            }
            char next = text.charAt(place++);
            if (next == quote) {
                return new GoTemplateToken(Kind.STRING, inner.toString());
            }
            if (next == '\\' && quote == '"' && place < text.length()) {
                char escaped = text.charAt(place++);
                inner.append(
                        switch (escaped) {
                            case 'n' -> '\n';
                            case 't' -> '\t';
                            case 'r' -> '\r';
                            default -> escaped;
                        });
            } else {
                inner.append(next);
            }
        }
    }
}
