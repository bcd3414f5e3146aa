package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Identifiers;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;

/** Parses {@code name = expression} and diagnoses common mistakes in it. */
final class AttributeParser {
    private final ParseContext context;

    AttributeParser(ParseContext context) {
        this.context = context;
    }

    AttributeSyntax parse() {
        Token name = context.tokens.read();
        return parseValue(context.tokens.textOf(name), context.range(name));
    }

    /** Parses an attribute whose name is quoted, as in JSON. Reports an error, but still returns the attribute. */
    AttributeSyntax parseWithQuotedName() {
        Expression name = context.templates.parseQuoted();
        String text = name instanceof Literal.Text literal ? literal.value() : "";
        Diagnostic diagnostic = Diagnostic.error(
                "Quoted attribute name", "Attribute and block names must not be quoted.", name.range());
        context.reporter.add(
                Identifiers.isIdentifier(text) ? diagnostic.withHint("Did you mean " + text + "?") : diagnostic);
        return parseValue(text, name.range());
    }

    private AttributeSyntax parseValue(String name, SourceRange nameRange) {
        readEqualsSign(name);
        Expression value = context.expressions.parseAndCheck(context.expressions::parse);
        return new AttributeSyntax(name, nameRange, value, nameRange.to(value.range()));
    }

    private void readEqualsSign(String name) {
        Token sign = context.tokens.peek();
        if (sign.kind() == TokenKind.ASSIGN) {
            context.tokens.read();
        } else if (sign.kind() == TokenKind.COLON || context.tokens.isAt("==") || sign.kind() == TokenKind.ARROW) {
            context.reporter.error(
                    "Invalid equals sign",
                    "An attribute is set with a single \"=\", not with \"" + context.tokens.textOf(sign) + "\".",
                    context.range(sign));
            context.tokens.read();
        } else if (sign.kind() == TokenKind.DOT || (sign.kind() == TokenKind.BRACKET_OPEN && isIndex())) {
            throw context.fail(Diagnostic.error(
                    "Invalid attribute name",
                    "Expected a single name. You cannot set parts of \"" + name
                            + "\" individually. Set the whole value, or use a block.",
                    context.range(sign)));
        } else {
            throw context.fail(missingEqualsSign(name, sign));
        }
    }

    /**
     * Returns whether the next bracket directly follows the name, as in {@code name["key"] = ...} but not in {@code
     * name [1, 2]}.
     */
    private boolean isIndex() {
        return context.tokens.lastRead().end() == context.tokens.peek().start();
    }

    private Diagnostic missingEqualsSign(String name, Token found) {
        boolean atEndOfItem = found.kind() == TokenKind.NEWLINE
                || found.kind() == TokenKind.END
                || found.kind() == TokenKind.BRACE_CLOSE;
        Diagnostic diagnostic = Diagnostic.error(
                "Missing equals sign",
                atEndOfItem
                        ? "A name alone is not valid. Write \"" + name + " = value\" for an attribute, or \"" + name
                                + " { ... }\" for a block."
                        : "An attribute is written \"" + name + " = value\", but the name is followed by "
                                + context.tokens.describe(found) + ".",
                context.range(found));
        return atEndOfItem ? diagnostic : diagnostic.withHint("Did you mean " + name + " = " + restOfLine(found) + "?");
    }

    /** Returns the rest of the line starting at a token, truncated for use in a message. */
    String restOfLine(Token from) {
        String text = context.tokens.fullText();
        int end = text.indexOf('\n', from.start());
        String rest =
                text.substring(from.start(), end < 0 ? text.length() : end).strip();
        return rest.length() > 40 ? rest.substring(0, 40).strip() + "..." : rest;
    }

    /** Returns whether the next tokens start an attribute or block. */
    boolean isAtItemStart() {
        return context.tokens.isAt(TokenKind.NAME)
                && switch (context.tokens.peekSecond().kind()) {
                    case ASSIGN, BRACE_OPEN, QUOTE_OPEN -> true;
                    default -> false;
                };
    }

    /** Reports unexpected text on the same line after a complete attribute or block. */
    void reportMissingLineBreak(Token first, Token next) {
        Diagnostic diagnostic = Diagnostic.error(
                "Missing line break",
                "The definition of \"" + context.tokens.textOf(first)
                        + "\" is complete here, but the line continues with " + context.tokens.describe(next)
                        + ". Start each attribute or block on a new line, and put strings in quotes.",
                context.range(next));
        boolean adjacent = context.tokens.lastRead().end() == next.start();
        context.reporter.add(
                adjacent && !isAtItemStart()
                        ? diagnostic.withHint("If this is a string, put it in quotes.")
                        : diagnostic);
    }
}
