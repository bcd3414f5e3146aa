package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.PastedText;
import io.skep.plans.hcl.lexer.CommentScanner;
import io.skep.plans.hcl.lexer.Lexer;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.lexer.SyntaxErrors;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.parser.ParseContext.ParseAbort;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Dialect;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.hcl.syntax.Expression.TemplateWrap;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.Optional;

/**
 * Parses HCL as defined by the HCL native syntax specification, in linear time. Invalid input never causes an
 * exception: errors are added to the diagnostics, possibly several per file, and the parts that could be parsed are
 * returned.
 */
public final class HclSyntax {
    private HclSyntax() {}

    /** Parses a whole file of attributes and blocks. */
    public static Document parseHcl(SourceFile source, Diagnostics diagnostics) {
        return parseHcl(source, Dialect.ofFile(source.name()), diagnostics);
    }

    /** Parses a whole file whose name does not tell its dialect. */
    public static Document parseHcl(SourceFile source, Dialect dialect, Diagnostics diagnostics) {
        Diagnostics parseDiagnostics = new Diagnostics();
        Body body = ParseContext.ofFile(SourceFragment.of(source), dialect, parseDiagnostics)
                .bodies
                .parseFile();
        PastedText.report(source, parseDiagnostics, diagnostics);
        return new Document(source, body);
    }

    /**
     * Returns all tokens of a file, including comments, for tools that work on the source text. The last token is
     * {@code END}.
     */
    public static List<Token> tokens(SourceFile source, Diagnostics diagnostics) {
        SyntaxErrors reporter = new SyntaxErrors(SourceFragment.of(source), diagnostics);
        return CommentScanner.insertComments(source.text(), Lexer.tokenizeCode(source.text(), reporter));
    }

    /** Parses a single expression, which may span several lines. Returns empty if it is invalid. */
    public static Optional<Expression> parseExpression(SourceFile source, Diagnostics diagnostics) {
        return parseExpression(SourceFragment.of(source), diagnostics);
    }

    /**
     * Parses a string literal as an expression, because YAML and JSON write references as strings. Returns any other
     * expression unchanged, and the string itself if it is not a valid expression.
     */
    public static Expression parseIfString(Expression expression) {
        if (!(expression instanceof Literal.Text text)) {
            return expression;
        }
        Diagnostics diagnostics = new Diagnostics();
        return parseExpression(new SourceFile(text.range().file(), text.value()), diagnostics)
                .filter(_ -> !diagnostics.hasErrors())
                .orElse(expression);
    }

    /** Parses a single expression that is embedded in another syntax. */
    public static Optional<Expression> parseExpression(SourceFragment fragment, Diagnostics diagnostics) {
        Diagnostics parseDiagnostics = new Diagnostics();
        ParseContext context = ParseContext.ofExpression(fragment, dialectOf(fragment), parseDiagnostics);
        Optional<Expression> expression = parseToEnd(context);
        diagnostics.addInSourceOrder(parseDiagnostics);
        return parseDiagnostics.hasErrors() ? Optional.empty() : expression;
    }

    /** Parses a template that is embedded in another syntax. */
    public static Optional<Expression> parseTemplate(SourceFragment fragment, Diagnostics diagnostics) {
        return parseTemplate(fragment, dialectOf(fragment), diagnostics);
    }

    /** Parses a template in the dialect of the file that renders it. */
    public static Optional<Expression> parseTemplate(
            SourceFragment fragment, Dialect dialect, Diagnostics diagnostics) {
        Diagnostics parseDiagnostics = new Diagnostics();
        ParseContext context = ParseContext.ofTemplate(fragment, dialect, parseDiagnostics);
        Optional<Expression> template;
        try {
            template = Optional.of(context.expressions.parseAndCheck(context.templates::parseBare));
        } catch (ParseAbort e) {
            template = Optional.empty();
        }
        diagnostics.addInSourceOrder(parseDiagnostics);
        return parseDiagnostics.hasErrors() ? Optional.empty() : template;
    }

    private static Dialect dialectOf(SourceFragment fragment) {
        return Dialect.ofFile(fragment.rangeMapper().range(0, 0).file());
    }

    private static Optional<Expression> parseToEnd(ParseContext context) {
        try {
            Expression expression = context.expressions.parseAndCheck(context.expressions::parse);
            if (!context.tokens.isAt(TokenKind.END)) {
                throw context.fail(
                        "Extra characters after expression", "Expected the input to end after the expression.");
            }
            return Optional.of(expression);
        } catch (ParseAbort e) {
            return Optional.empty();
        }
    }

    /**
     * Parses a YAML or JSON string as a template: <code>"${var.x}"</code> is a reference, and <code>"$${"</code> is an
     * escaped literal. An invalid template is reported and treated as literal text.
     *
     * @param range the range of the string, including its quotes
     */
    public static Expression parseDataString(SourceFragment fragment, SourceRange range, Diagnostics diagnostics) {
        String value = fragment.text();
        if (!value.contains("${") && !value.contains("%{")) {
            return new Literal.Text(value, range);
        }
        Expression template = parseTemplate(fragment, diagnostics).orElseGet(() -> new Literal.Text(value, range));
        return switch (template) {
            case Template parts -> new Template(parts.parts(), range);
            case TemplateWrap wrap -> new TemplateWrap(wrap.inner(), range);
            case Literal.Text text -> new Literal.Text(text.value(), range);
            default -> throw new IllegalStateException("Not a template expression: " + template);
        };
    }
}
