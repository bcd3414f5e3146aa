package io.skep.cli.machine.template;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.template.GoTemplateLexer.GoTemplateToken.TokenType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a template into tokens. Drops comments, and whitespace next to the trim markers {@code {{-} and {@code -}}}.
 */
final class GoTemplateLexer {
    private static final String OPEN = "{{";
    private static final String CLOSE = "}}";
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");

    /** The tokens within an action. The first that matches counts. */
    private static final List<Map.Entry<TokenType, Pattern>> SYNTAX = List.of(
            Map.entry(TokenType.SPACE, Pattern.compile("\\p{javaWhitespace}")),
            Map.entry(TokenType.STRING, Pattern.compile("(?s)\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*`")),
            Map.entry(TokenType.PUNCTUATION, Pattern.compile("[|(),=]|:=")),
            Map.entry(TokenType.NUMBER, Pattern.compile("[-+]?\\p{Nd}[\\p{L}\\p{Nd}_.]*")),
            Map.entry(TokenType.FIELD, Pattern.compile("\\.[\\p{L}\\p{Nd}_]+")),
            Map.entry(TokenType.DOT, Pattern.compile("\\.")),
            Map.entry(TokenType.VARIABLE, Pattern.compile("\\$[\\p{L}\\p{Nd}_]*")),
            Map.entry(TokenType.IDENTIFIER, Pattern.compile("[\\p{L}_][\\p{L}\\p{Nd}_]*")));

    private final String text;
    private final List<GoTemplateToken> tokens = new ArrayList<>();
    private int position;
    private boolean trimAfter;

    private GoTemplateLexer(String text) {
        this.text = text;
    }

    static List<GoTemplateToken> tokenize(String text) {
        return new GoTemplateLexer(text).readTokens();
    }

    private List<GoTemplateToken> readTokens() {
        while (position < text.length()) {
            int open = text.indexOf(OPEN, position);
            String literal = text.substring(position, open < 0 ? text.length() : open);
            position = open < 0 ? text.length() : open + OPEN.length();
            boolean trimBefore = open >= 0 && text.startsWith("- ", position);
            if (trimAfter) {
                literal = literal.stripLeading();
            }
            trimAfter = false;
            if (trimBefore) {
                literal = literal.stripTrailing();
                position += 1;
            }
            if (!literal.isEmpty()) {
                tokens.add(new GoTemplateToken(TokenType.TEXT, literal));
            }
            if (open >= 0) {
                readAction();
            }
        }
        tokens.add(new GoTemplateToken(TokenType.END, ""));
        return tokens;
    }

    private void readAction() {
        if (text.startsWith("/*", position)) {
            int end = text.indexOf("*/", position);
            if (end < 0) {
                throw MachineError.failed("template: :1: unclosed comment");
            }
            position = end + 2;
            if (!consumeClose()) {
                throw MachineError.failed("template: :1: comment ends before closing delimiter");
            }
            return;
        }
        while (!consumeClose()) {
            if (position >= text.length()) {
                throw MachineError.failed("template: :1: unclosed action");
            }
            tokens.add(readToken());
        }
        tokens.add(new GoTemplateToken(TokenType.CLOSE, CLOSE));
    }

    /** Consumes the closing delimiter if it is at the current position, and returns whether it was. */
    private boolean consumeClose() {
        int end = position;
        if (text.startsWith(" -" + CLOSE, end)) {
            trimAfter = true;
            end += 2;
        }
        if (!text.startsWith(CLOSE, end)) {
            return false;
        }
        position = end + CLOSE.length();
        return true;
    }

    private GoTemplateToken readToken() {
        for (Map.Entry<TokenType, Pattern> syntax : SYNTAX) {
            Matcher token = syntax.getValue().matcher(text).region(position, text.length());
            if (token.lookingAt()) {
                position = token.end();
                return new GoTemplateToken(syntax.getKey(), contentOf(syntax.getKey(), token.group()));
            }
        }
        char first = text.charAt(position);
        throw MachineError.failed(
                first == '"' || first == '`'
                        ? "template: :1: unterminated quoted string"
                        : "template: :1: unexpected \"" + first + "\" in command");
    }

    private static String contentOf(TokenType type, String source) {
        return switch (type) {
            case FIELD -> source.substring(1);
            case STRING -> {
                String content = source.substring(1, source.length() - 1);
                yield source.startsWith("`") ? content : ESCAPE.matcher(content).replaceAll(GoTemplateLexer::unescape);
            }
            default -> source;
        };
    }

    private static String unescape(MatchResult escape) {
        return switch (escape.group(1)) {
            case "n" -> "\n";
            case "t" -> "\t";
            case "r" -> "\r";
            default -> Matcher.quoteReplacement(escape.group(1));
        };
    }

    /**
     * A token of a template.
     *
     * @param text the content of a string without its quotes, or the source text of any other token
     */
    record GoTemplateToken(TokenType type, String text) {

        /** The type of a token. */
        enum TokenType {
            /** Literal text outside the braces. */
            TEXT,
            /** The closing delimiter of an action. */
            CLOSE,
            /** A quoted string. */
            STRING,
            NUMBER,
            /** A field access such as {@code .Name}. {@link GoTemplateToken#text} is the name without the dot. */
            FIELD,
            /** A lone dot. */
            DOT,
            /** A variable name, including the dollar sign. */
            VARIABLE,
            IDENTIFIER,
            /** One of {@code | ( ) , := =}. */
            PUNCTUATION,
            /** Whitespace within an action. */
            SPACE,
            END
        }

        boolean is(TokenType expectedType, String expectedText) {
            return type == expectedType && text.equals(expectedText);
        }
    }
}
