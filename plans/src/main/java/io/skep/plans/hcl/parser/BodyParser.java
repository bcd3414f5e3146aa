package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.SyntaxErrors;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the items (attributes and blocks) of a file or block. After an invalid item, parsing resumes at the next one.
 */
final class BodyParser {
    private final ParseContext context;
    private final AttributeParser attributeParser;
    private final BlockParser blockParser;

    BodyParser(ParseContext context) {
        this.context = context;
        this.attributeParser = new AttributeParser(context);
        this.blockParser = new BlockParser(context);
    }

    Body parseFile() {
        BodyBuilder items = new BodyBuilder();
        while (!context.tokens.isAt(TokenKind.END)) {
            parseItems(items, false);
            if (context.tokens.isAt(TokenKind.BRACE_CLOSE)) {
                Token brace = context.tokens.read();
                context.reporter.error(
                        "Unexpected closing brace",
                        "There is no open block for this \"}\" to close.",
                        context.range(brace));
            }
        }
        return items.build(context.reporter.range(0, context.tokens.fullText().length()));
    }

    /** Parses the items of a block up to its closing brace or the end of the file, without consuming that token. */
    Body parseBlockBody(Token open) {
        BodyBuilder items = new BodyBuilder();
        boolean singleLine = !context.tokens.isAt(TokenKind.NEWLINE);
        parseItems(items, singleLine);
        SourceRange bodyRange = context.range(open)
                .atEnd()
                .to(context.range(context.tokens.peek()).atStart());
        return items.build(bodyRange);
    }

    private void parseItems(BodyBuilder items, boolean singleLine) {
        while (true) {
            while (context.tokens.isAt(TokenKind.NEWLINE)) {
                context.tokens.read();
            }
            if (context.tokens.isAt(TokenKind.END) || context.tokens.isAt(TokenKind.BRACE_CLOSE)) {
                return;
            }
            int start = context.tokens.index();
            try {
                parseItem(items);
                readEndOfItem(start, singleLine);
            } catch (ParseAbort e) {
                skipItem(start);
            }
        }
    }

    private void parseItem(BodyBuilder items) {
        Token next = context.tokens.peek();
        if (next.kind() == TokenKind.QUOTE_OPEN) {
            items.add(attributeParser.parseWithQuotedName(), context.reporter);
        } else if (next.kind() != TokenKind.NAME) {
            throw context.fail(
                    "Attribute or block expected",
                    "Expected a name, followed by \"=\" and a value, or by labels and \"{\".");
        } else {
            switch (context.tokens.peekSecond().kind()) {
                case BRACE_OPEN, QUOTE_OPEN, NAME -> items.add(blockParser.parse());
                case NEWLINE -> {
                    if (context.tokens.peekThird().kind() == TokenKind.BRACE_OPEN) {
                        items.add(blockParser.parse());
                    } else {
                        items.add(attributeParser.parse(), context.reporter);
                    }
                }
                default -> items.add(attributeParser.parse(), context.reporter);
            }
        }
    }

    private void readEndOfItem(int start, boolean singleLine) {
        Token next = context.tokens.peek();
        switch (next.kind()) {
            case NEWLINE, END, BRACE_CLOSE -> {}
            case COMMA -> {
                context.reporter.error(
                        "Unexpected comma",
                        "Attributes and blocks are not separated by commas. Remove the comma"
                                + (singleLine ? "." : " and start a new line."),
                        context.range(next));
                context.tokens.read();
            }
            case NAME -> {
                if (!singleLine || !attributeParser.isAtItemStart()) {
                    reportUnterminatedItem(start, next);
                }
            }
            default -> reportUnterminatedItem(start, next);
        }
    }

    private void reportUnterminatedItem(int start, Token next) {
        attributeParser.reportMissingLineBreak(context.tokens.get(start), next);
        if (!attributeParser.isAtItemStart()) {
            throw new ParseAbort();
        }
    }

    /** Collects the attributes and blocks of one body and reports duplicate attributes. */
    private static final class BodyBuilder {
        private final Map<String, AttributeSyntax> attributes = new LinkedHashMap<>();
        private final List<Block> blocks = new ArrayList<>();

        void add(Block block) {
            blocks.add(block);
        }

        void add(AttributeSyntax attribute, SyntaxErrors reporter) {
            AttributeSyntax first = attributes.putIfAbsent(attribute.name(), attribute);
            if (first != null) {
                reporter.error(
                        "Attribute redefined",
                        "The attribute \"" + attribute.name() + "\" was already set on line "
                                + first.range().start().line() + ". Each attribute may be set only once.",
                        attribute.nameRange());
            }
        }

        Body build(SourceRange range) {
            return new Body(List.copyOf(attributes.values()), blocks, range);
        }
    }

    /**
     * Skips the rest of the invalid item that started at the given index. Parsing resumes at the end of the line
     * on which the item's brackets balance. Because a closing bracket may be missing, parsing resumes earlier if a line
     * looks like a new item and is not indented further than the invalid one.
     */
    private void skipItem(int start) {
        int errorIndex = Math.max(context.tokens.index(), start + 1);
        int column = column(start);
        int errorLineStart = firstOfLine(errorIndex, start);
        if (errorLineStart > start && looksLikeItem(errorLineStart, column)) {
            context.tokens.jumpTo(errorLineStart);
            return;
        }
        int depth = 0;
        for (int index = start; index < errorIndex; index++) {
            depth = Math.max(0, depth + depthDelta(context.tokens.get(index)));
        }
        context.tokens.jumpTo(findItemEnd(errorIndex, depth, column));
    }

    private int findItemEnd(int from, int initialDepth, int column) {
        int depth = initialDepth;
        int index = from;
        while (index < context.tokens.size() - 1) {
            Token token = context.tokens.get(index);
            if (token.kind() == TokenKind.NEWLINE && (depth == 0 || isOutdented(index + 1, column))) {
                return index;
            }
            if (token.kind() == TokenKind.BRACE_CLOSE && depth == 0) {
                return index;
            }
            depth = Math.max(0, depth + depthDelta(token));
            index++;
        }
        return index;
    }

    private boolean isOutdented(int index, int column) {
        boolean closesEnclosingBlock =
                context.tokens.get(index).kind() == TokenKind.BRACE_CLOSE && column(index) < column;
        return closesEnclosingBlock || looksLikeItem(index, column);
    }

    private boolean looksLikeItem(int index, int column) {
        if (index + 1 >= context.tokens.size()
                || context.tokens.get(index).kind() != TokenKind.NAME
                || column(index) > column) {
            return false;
        }
        return switch (context.tokens.get(index + 1).kind()) {
            case ASSIGN, BRACE_OPEN, QUOTE_OPEN, NAME -> true;
            default -> false;
        };
    }

    /** Returns the index of the first token on the same line as the given one, but not less than {@code limit}. */
    private int firstOfLine(int index, int limit) {
        int first = index;
        while (first > limit && context.tokens.get(first - 1).kind() != TokenKind.NEWLINE) {
            first--;
        }
        return first;
    }

    private int column(int index) {
        return context.range(context.tokens.get(index)).start().column();
    }

    private static int depthDelta(Token token) {
        if (token.kind().isOpening()) {
            return 1;
        }
        return token.kind().isClosing() ? -1 : 0;
    }
}
