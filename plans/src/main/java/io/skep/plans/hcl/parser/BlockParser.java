package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses {@code type "label" { ... }} and diagnoses common mistakes in it. */
final class BlockParser {
    private final ParseContext context;

    /**
     * The first block whose closing brace is indented less than the block itself. If a brace is missing, it is probably
     * in this block.
     */
    private @Nullable Block firstOutdentedBlock;

    private boolean unclosedReported;

    BlockParser(ParseContext context) {
        this.context = context;
    }

    Block parse() {
        context.enter();
        String outerType = context.blockType;
        try {
            Token typeToken = context.tokens.read();
            context.blockType = context.tokens.textOf(typeToken);
            List<Label> labels = parseLabels(typeToken);
            SourceRange typeRange = context.range(typeToken);
            SourceRange header =
                    labels.isEmpty() ? typeRange : typeRange.to(labels.getLast().range());
            Token open = context.tokens.read();
            Body body = context.bodies.parseBlockBody(open);
            Block block = new Block(
                    context.tokens.textOf(typeToken),
                    typeRange,
                    labels,
                    body,
                    header,
                    context.range(typeToken, context.tokens.peek()));
            readClosingBrace(block);
            return block;
        } finally {
            context.blockType = outerType;
            context.leave();
        }
    }

    /** Parses the labels up to the opening brace, without consuming the brace. */
    private List<Label> parseLabels(Token typeToken) {
        List<Label> labels = new ArrayList<>();
        while (!context.tokens.isAt(TokenKind.BRACE_OPEN)) {
            Token next = context.tokens.peek();
            switch (next.kind()) {
                case QUOTE_OPEN -> labels.add(parseQuotedLabel());
                case NAME -> {
                    context.tokens.read();
                    labels.add(new Label(context.tokens.textOf(next), context.range(next)));
                }
                case ASSIGN -> {
                    boolean braceFollows = context.tokens.peekSecond().kind() == TokenKind.BRACE_OPEN;
                    if (!braceFollows) {
                        throw context.fail(Diagnostic.error(
                                "Invalid attribute name",
                                "An attribute has a single name before \"=\" and cannot have labels.",
                                context.range(typeToken, context.tokens.lastRead())));
                    }
                    context.reporter.error(
                            "Unexpected equals sign",
                            "Remove the \"=\" between the block's labels and its \"{\".",
                            context.range(next));
                    context.tokens.read();
                }
                default -> {
                    if (next.kind() != TokenKind.NEWLINE
                            || context.tokens.peekSecond().kind() != TokenKind.BRACE_OPEN) {
                        throw context.fail(missingBrace(typeToken, labels, next));
                    }
                    context.tokens.read();
                    context.reporter.error(
                            "Opening brace on its own line",
                            "The opening brace \"{\" of a block must be on the same line as its type and labels.",
                            context.range(context.tokens.peek()));
                }
            }
        }
        return labels;
    }

    private Label parseQuotedLabel() {
        Expression label = context.templates.parseQuoted();
        if (label instanceof Literal.Text text) {
            return new Label(text.value(), label.range());
        }
        throw context.fail(Diagnostic.error(
                "Invalid block label",
                "A label must be a literal string. It cannot contain \"${\" or \"%{\", because names are resolved"
                        + " before values. To declare several similar blocks, use for_each.",
                label.range()));
    }

    private Diagnostic missingBrace(Token typeToken, List<Label> labels, Token found) {
        String name = context.tokens.textOf(typeToken);
        boolean atEndOfLine = found.kind() == TokenKind.NEWLINE || found.kind() == TokenKind.END;
        Diagnostic diagnostic = Diagnostic.error(
                "Missing equals sign or brace",
                "To set an attribute, write \"" + name
                        + " = value\". To open a block, put \"{\" on the same line. Found here: "
                        + context.tokens.describe(found) + ".",
                context.range(found));
        boolean looksLikeAttribute = atEndOfLine && labels.size() == 1;
        return looksLikeAttribute
                ? diagnostic.withHint(
                        "Did you mean " + name + " = \"" + labels.getFirst().text() + "\"?")
                : diagnostic;
    }

    private void readClosingBrace(Block block) {
        if (!context.tokens.isAt(TokenKind.BRACE_CLOSE)) {
            reportUnclosed(block);
            return;
        }
        SourceRange brace = context.range(context.tokens.read());
        boolean onLaterLine = brace.start().line() > block.header().end().line();
        if (firstOutdentedBlock == null
                && onLaterLine
                && brace.start().column() < block.range().start().column()) {
            firstOutdentedBlock = block;
        }
    }

    private void reportUnclosed(Block block) {
        if (unclosedReported || context.reporter.isInputExhausted()) {
            return;
        }
        unclosedReported = true;
        context.reporter.error(
                "Unclosed block",
                "There is no closing brace \"}\" for this block before the end of the file." + missingBraceHint(block),
                block.header());
    }

    private String missingBraceHint(Block block) {
        if (firstOutdentedBlock != null) {
            return " A brace may be missing on or before line "
                    + firstOutdentedBlock.range().end().line() + ": the brace there closes "
                    + firstOutdentedBlock.title() + ", opened on line "
                    + firstOutdentedBlock.range().start().line() + ", but its indentation does not match.";
        }
        int column = block.range().start().column();
        return block.body().blocks().stream()
                .filter(inner -> inner.range().start().column() <= column
                        && inner.range().start().line() > block.range().start().line())
                .findFirst()
                .map(inner -> " A brace may be missing before line "
                        + inner.range().start().line() + ", where " + inner.title() + " begins.")
                .orElse("");
    }
}
