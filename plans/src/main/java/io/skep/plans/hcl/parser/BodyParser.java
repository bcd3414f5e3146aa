package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Identifiers;
import io.skep.plans.hcl.lexer.SyntaxErrors;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.ParseContext.ParseAbort;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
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
    private final BlockParser blockParser;

    BodyParser(ParseContext context) {
        this.context = context;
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
            items.add(parseWithQuotedName(), context.reporter);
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
                        items.add(parseAttribute(), context.reporter);
                    }
                }
                default -> items.add(parseAttribute(), context.reporter);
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
                if (!singleLine || !isAtItemStart()) {
                    reportUnterminatedItem(start, next);
                }
            }
            default -> reportUnterminatedItem(start, next);
        }
    }

    private void reportUnterminatedItem(int start, Token next) {
        reportMissingLineBreak(context.tokens.get(start), next);
        if (!isAtItemStart()) {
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

    /** Parses {@code name = expression} and diagnoses common mistakes in it. */
    private AttributeSyntax parseAttribute() {
        Token name = context.tokens.read();
        return parseValue(context.tokens.textOf(name), context.range(name));
    }

    /** Parses an attribute whose name is quoted, as in JSON. Reports an error, but still returns the attribute. */
    private AttributeSyntax parseWithQuotedName() {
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
        context.inProviderMap = name.equals("providers") && context.blockType.equals("module");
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
    private String restOfLine(Token from) {
        String text = context.tokens.fullText();
        int end = text.indexOf('\n', from.start());
        String rest =
                text.substring(from.start(), end < 0 ? text.length() : end).strip();
        return rest.length() > 40 ? rest.substring(0, 40).strip() + "..." : rest;
    }

    /** Returns whether the next tokens start an attribute or block. */
    private boolean isAtItemStart() {
        return context.tokens.isAt(TokenKind.NAME)
                && switch (context.tokens.peekSecond().kind()) {
                    case ASSIGN, BRACE_OPEN, QUOTE_OPEN -> true;
                    default -> false;
                };
    }

    /** Reports unexpected text on the same line after a complete attribute or block. */
    private void reportMissingLineBreak(Token first, Token next) {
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
