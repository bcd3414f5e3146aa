package io.skep.cli.lsp.assist.sketch;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;

/**
 * Groups tokens into blocks and fields, and skips what fits neither. In a file whose brackets do not match, indentation
 * decides where an unclosed list or block ends:
 *
 * <pre>
 * service "web" {
 *   networks = [network.     the list ends here, because the next field is indented no further than this one
 *   image    = "nginx"       the block ends here, because the next block is indented no further than this one
 * network "front" {}
 * </pre>
 */
final class SketchReader {
    /**
     * The limit on nested blocks, which bounds the recursion and is far deeper than any schema. If a file nests deeper,
     * the rest of it is not read.
     */
    private static final int MAX_DEPTH = 64;

    /** The indentation of a token that does not start its line. */
    private static final int NOT_FIRST_ON_LINE = Integer.MAX_VALUE;

    private final String text;
    private final List<Token> tokens;
    private final boolean isBalanced;
    private int index;

    /** Takes tokens without comments, of which the last is {@code END}. */
    SketchReader(String text, List<Token> tokens, boolean isBalanced) {
        this.text = text;
        this.tokens = tokens;
        this.isBalanced = isBalanced;
    }

    static boolean closes(Token token, TokenKind opening) {
        return switch (opening) {
            case BRACE_OPEN -> token.kind() == TokenKind.BRACE_CLOSE;
            case BRACKET_OPEN -> token.kind() == TokenKind.BRACKET_CLOSE;
            case PARENTHESIS_OPEN -> token.kind() == TokenKind.PARENTHESIS_CLOSE;
            case QUOTE_OPEN -> token.kind() == TokenKind.QUOTE_CLOSE;
            case HEREDOC_OPEN -> token.kind() == TokenKind.HEREDOC_CLOSE;
            default -> token.kind() == TokenKind.SEQUENCE_CLOSE;
        };
    }

    List<ItemSketch> readFile() {
        List<ItemSketch> items = new ArrayList<>();
        while (!isAt(TokenKind.END)) {
            readItemOrSkip(items, /* depth= */ 0);
        }
        return items;
    }

    private void readItemOrSkip(List<ItemSketch> items, int depth) {
        if (!isAt(TokenKind.NAME)) {
            index++;
            return;
        }
        int indentation = indentation();
        WordSketch name = word(take());
        items.add(isAt(TokenKind.ASSIGN) ? readField(name, indentation) : readBlock(name, indentation, depth + 1));
    }

    private BlockSketch readBlock(WordSketch type, int indentation, int depth) {
        List<WordSketch> labels = new ArrayList<>();
        while ((isAt(TokenKind.NAME) && !isAtField()) || isAt(TokenKind.QUOTE_OPEN)) {
            labels.add(isAt(TokenKind.NAME) ? word(take()) : readQuotedLabel());
        }
        if (!isAt(TokenKind.BRACE_OPEN)) {
            return new BlockSketch(
                    type,
                    labels,
                    OptionalInt.empty(),
                    List.of(),
                    current().start(),
                    current().start());
        }
        OptionalInt bodyStart = OptionalInt.of(take().end());
        if (depth > MAX_DEPTH) {
            index = tokens.size() - 1;
        }
        List<ItemSketch> items = new ArrayList<>();
        while (!isAt(TokenKind.END) && !isPastBlock(indentation, depth)) {
            if (isAtClosingBrace()) {
                Token brace = take();
                return new BlockSketch(type, labels, bodyStart, items, brace.start(), brace.end());
            }
            readItemOrSkip(items, depth);
        }
        return new BlockSketch(type, labels, bodyStart, items, endOfUnclosed(), endOfUnclosed());
    }

    private WordSketch readQuotedLabel() {
        int start = take().end();
        while (!isAt(TokenKind.QUOTE_CLOSE) && !isAt(TokenKind.END)) {
            index++;
        }
        int end = current().start();
        if (isAt(TokenKind.QUOTE_CLOSE)) {
            index++;
        }
        return new WordSketch(text.substring(start, end), start, end);
    }

    private FieldSketch readField(WordSketch name, int indentation) {
        int first = index++;
        Deque<TokenKind> open = new ArrayDeque<>();
        while (!endsValue(open) && !isPastField(indentation)) {
            Token token = take();
            if (token.kind().isOpening()) {
                open.push(token.kind());
            } else if (token.kind().isClosing()) {
                closeInnermost(token, open);
            }
        }
        List<Token> read = tokens.subList(first, index);
        String value = read.size() == 1
                ? ""
                : text.substring(read.get(1).start(), read.getLast().end());
        return new FieldSketch(name, value, read, open.isEmpty() ? current().start() : endOfUnclosed());
    }

    /**
     * Pops the open brackets up to the one that the token closes. This drops any bracket that was left open inside it,
     * such as the parenthesis in <code>"${lower(}"</code>.
     */
    private static void closeInnermost(Token closing, Deque<TokenKind> open) {
        while (!open.isEmpty()) {
            if (closes(closing, open.pop())) {
                return;
            }
        }
    }

    private boolean endsValue(Deque<TokenKind> open) {
        return switch (current().kind()) {
            case END -> true;
            case NEWLINE, SEQUENCE_CLOSE -> open.isEmpty();
            case BRACE_CLOSE -> open.isEmpty() || open.getFirst() != TokenKind.BRACE_OPEN;
            case NAME -> open.isEmpty() && startsNextItem();
            default -> false;
        };
    }

    /** Returns whether the current name starts another item on a field's line, as in <code>{ a = 1  b = 2 }</code>. */
    private boolean startsNextItem() {
        Token previous = tokens.get(index - 1);
        return previous.end() < current().start() && (isAtField() || endsOperand(previous.kind()));
    }

    static boolean endsOperand(TokenKind kind) {
        return kind.isClosing() || kind == TokenKind.NUMBER || kind == TokenKind.NAME;
    }

    /**
     * Returns whether the indentation shows that the current token is beyond the field. Always false in a balanced
     * file.
     */
    private boolean isPastField(int fieldIndentation) {
        if (isBalanced || indentation() == NOT_FIRST_ON_LINE) {
            return false;
        }
        return isAtClosingBrace()
                ? indentation() < fieldIndentation
                : (isAtField() || isAtBlock()) && indentation() <= fieldIndentation;
    }

    /**
     * Returns whether the indentation shows that the current token is beyond the block. Always false in a balanced
     * file.
     */
    private boolean isPastBlock(int blockIndentation, int depth) {
        if (isBalanced || indentation() == NOT_FIRST_ON_LINE) {
            return false;
        }
        if (isAtClosingBrace()) {
            return indentation() < blockIndentation;
        }
        // A field cannot follow a top-level block, however it is indented.
        boolean startsSibling = isAtBlock() || (isAtField() && depth > 1);
        return startsSibling && indentation() <= blockIndentation;
    }

    /**
     * Returns whether the current token is a closing brace in the text. After an unclosed <code>${</code>, the lexer
     * reports the block's brace as the end of that interpolation, so such a token counts too. An empty one does not,
     * because the lexer made it up.
     */
    private boolean isAtClosingBrace() {
        return isAt(TokenKind.BRACE_CLOSE)
                || (isAt(TokenKind.SEQUENCE_CLOSE)
                        && current().end() > current().start());
    }

    private boolean isAtField() {
        return isAtNameBefore(TokenKind.ASSIGN);
    }

    private boolean isAtBlock() {
        return isAtNameBefore(TokenKind.QUOTE_OPEN) || isAtNameBefore(TokenKind.BRACE_OPEN);
    }

    private boolean isAtNameBefore(TokenKind next) {
        return isAt(TokenKind.NAME) && tokens.get(index + 1).kind() == next;
    }

    /**
     * Returns where an unclosed block or value ends: at the end of the line before the current token, or of the file.
     */
    private int endOfUnclosed() {
        Token previous = tokens.get(index - 1);
        return previous.kind() == TokenKind.NEWLINE && !isAt(TokenKind.END)
                ? previous.start()
                : current().start();
    }

    private int indentation() {
        if (index == 0) {
            return 0;
        }
        Token previous = tokens.get(index - 1);
        return previous.kind() == TokenKind.NEWLINE ? current().start() - previous.end() : NOT_FIRST_ON_LINE;
    }

    private WordSketch word(Token token) {
        return new WordSketch(text.substring(token.start(), token.end()), token.start(), token.end());
    }

    private boolean isAt(TokenKind kind) {
        return current().kind() == kind;
    }

    private Token current() {
        return tokens.get(index);
    }

    private Token take() {
        return tokens.get(index++);
    }
}
