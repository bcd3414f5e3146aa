package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.ParseContext.ParseAbort;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Literal;
import java.util.ArrayList;
import java.util.List;

/** Parses lists in brackets and objects in braces. A leading {@code for} makes either one a for-expression. */
final class CollectionParser {
    private final ParseContext context;

    CollectionParser(ParseContext context) {
        this.context = context;
    }

    Expression parseTuple() {
        Token open = context.tokens.read();
        boolean wereNewlinesSignificant = context.tokens.setNewlinesSignificant(false);
        try {
            return isAtForKeyword() ? context.forExpressions.parseTuple(open) : parseItems(open);
        } finally {
            context.tokens.setNewlinesSignificant(wereNewlinesSignificant);
        }
    }

    /**
     * Returns whether a for-expression starts here. According to the HCL specification, a leading {@code for} always
     * starts one, whatever follows it.
     */
    private boolean isAtForKeyword() {
        return context.tokens.isAt("for");
    }

    private Expression parseItems(Token open) {
        List<Expression> items = new ArrayList<>();
        while (!context.tokens.isAt(TokenKind.BRACKET_CLOSE)) {
            context.failIfUnclosed(open, "list");
            items.add(context.expressions.parse());
            context.failIfUnclosed(open, "list");
            if (!context.tokens.isAt(TokenKind.BRACKET_CLOSE)) {
                context.expect(
                        TokenKind.COMMA,
                        "Missing comma",
                        "Items of the list opened on line "
                                + context.range(open).start().line()
                                + " must be separated by commas and followed by \"]\".");
            }
        }
        Token close = context.tokens.read();
        return new TupleConstructor(items, context.range(open, close));
    }

    Expression parseObject() {
        Token open = context.tokens.read();
        boolean wereNewlinesSignificant = context.tokens.setNewlinesSignificant(false);
        try {
            if (isAtForKeyword()) {
                return context.forExpressions.parseObject(open);
            }
            context.tokens.setNewlinesSignificant(true);
            return parseEntries(open);
        } finally {
            context.tokens.setNewlinesSignificant(wereNewlinesSignificant);
        }
    }

    private Expression parseEntries(Token open) {
        List<ObjectEntry> entries = new ArrayList<>();
        skipNewlines();
        while (!context.tokens.isAt(TokenKind.BRACE_CLOSE)) {
            context.failIfUnclosed(open, "object");
            entries.add(parseEntry());
            context.failIfUnclosed(open, "object");
            if (context.tokens.isAt(TokenKind.COMMA) || context.tokens.isAt(TokenKind.NEWLINE)) {
                context.tokens.read();
                skipNewlines();
            } else if (!context.tokens.isAt(TokenKind.BRACE_CLOSE)) {
                throw context.fail(
                        "Missing comma",
                        "Entries of the object opened on line "
                                + context.range(open).start().line()
                                + " must be separated by commas or line breaks and followed by \"}\".");
            }
        }
        Token close = context.tokens.read();
        return new ObjectConstructor(entries, false, context.range(open, close));
    }

    private void skipNewlines() {
        while (context.tokens.isAt(TokenKind.NEWLINE)) {
            context.tokens.read();
        }
    }

    private ObjectEntry parseEntry() {
        Expression key = parseKey();
        if (!context.tokens.isAt(TokenKind.ASSIGN) && !context.tokens.isAt(TokenKind.COLON)) {
            throw context.fail("Missing value for key", "An object key must be followed by \"=\" and a value.");
        }
        context.tokens.read();
        Expression value = context.expressions.parse();
        return new ObjectEntry(key, value, key.range().to(value.range()));
    }

    private Expression parseKey() {
        TokenKind secondKind = context.tokens.peekSecond().kind();
        if (context.tokens.isAt(TokenKind.NAME) && (secondKind == TokenKind.ASSIGN || secondKind == TokenKind.COLON)) {
            Token name = context.tokens.read();
            return new Literal.Text(context.tokens.textOf(name), context.range(name));
        }
        Expression key = context.expressions.parse();
        return switch (key) {
            case GetAttribute get when startsWithName(get) && !context.inProviderMap -> throw failAmbiguousKey(get);
            case GetIndex get when startsWithName(get) -> throw failAmbiguousKey(get);
            default -> key;
        };
    }

    private static boolean startsWithName(Expression expression) {
        Expression source = expression;
        while (true) {
            switch (source) {
                case GetAttribute get -> source = get.source();
                case GetIndex get -> source = get.source();
                default -> {
                    return source instanceof Variable;
                }
            }
        }
    }

    private ParseAbort failAmbiguousKey(Expression key) {
        return context.fail(Diagnostic.error(
                "Ambiguous object key",
                "To use the value of this expression as the key, put it in parentheses."
                        + " To use it as a literal name, put it in quotes.",
                key.range()));
    }
}
