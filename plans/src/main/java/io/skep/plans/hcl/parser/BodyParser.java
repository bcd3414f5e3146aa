package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.SourceRange;

/**
 * Parses the items (attributes and blocks) of a file or block. After an invalid item, parsing resumes at the next one.
 */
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
                        "There is no open block for this \"}\" to close.",
                        grammar.range(brace));
            }
        }
        return items.body(grammar.reporter.range(0, grammar.tokens.fullText().length()));
    }

    /** Parses the items of a block up to its closing brace or the end of the file, without consuming that token. */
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
                    "Expected a name, followed by \"=\" and a value, or by labels and \"{\".");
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
                        "Attributes and blocks are not separated by commas. Remove the comma" + (oneLine ? "." : " and start a new line."),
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
