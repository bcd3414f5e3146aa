package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceRange;

/** The items of a file or block, one after the other. An item that cannot be understood is passed over and the next one read. */
final class BodyParser {
    private final ParseContext grammar;
    private final AttributeParser attributes;
    private final BlockParser blocks;
    private final ErrorRecovery recovery;

    BodyParser(ParseContext grammar) {
        this.grammar = grammar;
        this.attributes = new AttributeParser(grammar);
        this.blocks = new BlockParser(grammar);
        this.recovery = new ErrorRecovery(grammar);
    }

    Body file() {
        BodyBuilder items = new BodyBuilder();
        while (!grammar.tokens.at(TokenKind.END)) {
            items(items, false);
            if (grammar.tokens.at(TokenKind.BRACE_CLOSE)) {
                Token brace = grammar.tokens.read();
                grammar.reporter.error(
                        "Unexpected closing brace",
                        "No block is open here that \"}\" could close.",
                        grammar.range(brace));
            }
        }
        return items.body(grammar.reporter.range(0, grammar.tokens.fullText().length()));
    }

    /** The items of a block up to its closing brace or the end of the file, which is left to be read. */
    Body block(Token open) {
        BodyBuilder items = new BodyBuilder();
        boolean oneLine = !grammar.tokens.at(TokenKind.NEWLINE);
        items(items, oneLine);
        SourceRange inside = grammar.range(open)
                .atEnd()
                .to(grammar.range(grammar.tokens.peek()).atStart());
        return items.body(inside);
    }

    private void items(BodyBuilder items, boolean oneLine) {
        while (true) {
            while (grammar.tokens.at(TokenKind.NEWLINE)) {
                grammar.tokens.read();
            }
            if (grammar.tokens.at(TokenKind.END) || grammar.tokens.at(TokenKind.BRACE_CLOSE)) {
                return;
            }
            int start = grammar.tokens.index();
            try {
                item(items);
                endOfItem(start, oneLine);
            } catch (ParseAbort reported) {
                recovery.passOver(start);
            }
        }
    }

    private void item(BodyBuilder items) {
        Token next = grammar.tokens.peek();
        if (next.kind() == TokenKind.QUOTE_OPEN) {
            items.add(attributes.quoted(), grammar.reporter);
        } else if (next.kind() != TokenKind.NAME) {
            throw grammar.fail(
                    "Attribute or block expected",
                    "Here a name must stand, followed by \"=\" and a value, or by labels and \"{\".");
        } else {
            switch (grammar.tokens.second().kind()) {
                case BRACE_OPEN, QUOTE_OPEN, NAME -> items.add(blocks.parse());
                case NEWLINE -> {
                    if (grammar.tokens.third().kind() == TokenKind.BRACE_OPEN) {
                        items.add(blocks.parse());
                    } else {
                        items.add(attributes.parse(), grammar.reporter);
                    }
                }
                default -> items.add(attributes.parse(), grammar.reporter);
            }
        }
    }

    private void endOfItem(int start, boolean oneLine) {
        Token next = grammar.tokens.peek();
        switch (next.kind()) {
            case NEWLINE, END, BRACE_CLOSE -> {}
            case COMMA -> {
                grammar.reporter.error(
                        "Unexpected comma",
                        "Attributes and blocks are not separated by commas. Leave it out"
                                + (oneLine ? "." : " and begin a new line."),
                        grammar.range(next));
                grammar.tokens.read();
            }
            case NAME -> {
                if (!oneLine || !attributes.itemFollows()) {
                    unfinished(start, next);
                }
            }
            default -> unfinished(start, next);
        }
    }

    private void unfinished(int start, Token next) {
        attributes.reportRest(grammar.tokens.get(start), next);
        if (!attributes.itemFollows()) {
            throw new ParseAbort();
        }
    }
}
