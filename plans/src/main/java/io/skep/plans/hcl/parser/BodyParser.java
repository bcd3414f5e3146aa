package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceRange;

/**
 * Parses the items (attributes and blocks) of a file or block. After an invalid item, parsing resumes at the next one.
 */
final class BodyParser {
    private final ParseContext context;
    private final AttributeParser attributeParser;
    private final BlockParser blockParser;
    private final ErrorRecovery recovery;

    BodyParser(ParseContext context) {
        this.context = context;
        this.attributeParser = new AttributeParser(context);
        this.blockParser = new BlockParser(context);
        this.recovery = new ErrorRecovery(context);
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
                recovery.skipItem(start);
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
}
