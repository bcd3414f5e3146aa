package io.skep.plans.hcl.parser;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.CommentScanner;
import io.skep.plans.hcl.lexer.Lexer;
import io.skep.plans.hcl.lexer.SourceFragment;
import io.skep.plans.hcl.lexer.SyntaxErrors;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.lexer.TokenKind;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceFile;
import java.util.List;
import java.util.Optional;

/**
 * Reads HCL. Nothing is thrown whatever the text: errors are added to the diagnostics, several per file, and what could be understood is
 * returned. The time taken grows linearly with the text. See the HCL native syntax specification.
 */
public final class HclSyntax {
    private HclSyntax() {}

    /** Reads a whole file of attributes and blocks. */
    public static Document parseHcl(SourceFile source, Diagnostics diagnostics) {
        Diagnostics found = new Diagnostics();
        Body body = ParseContext.ofFile(SourceFragment.of(source), found).bodies.file();
        diagnostics.addInOrderOfPlaces(found);
        return new Document(source, body);
    }

    /** All tokens of a file, comments included, for who works on the text itself; the last one is the end. */
    public static List<Token> tokens(SourceFile source, Diagnostics diagnostics) {
        SyntaxErrors reporter = new SyntaxErrors(SourceFragment.of(source), diagnostics);
        return CommentScanner.amid(source.text(), Lexer.code(source.text(), reporter));
    }

    /** Reads a single expression, which may go over several lines; empty where it is wrong. */
    public static Optional<Expression> parseExpression(SourceFile source, Diagnostics diagnostics) {
        return parseExpression(SourceFragment.of(source), diagnostics);
    }

    /** Reads a single expression found inside another syntax. */
    public static Optional<Expression> parseExpression(SourceFragment fragment, Diagnostics diagnostics) {
        Diagnostics found = new Diagnostics();
        ParseContext grammar = ParseContext.ofExpression(fragment, found);
        Optional<Expression> expression = whole(grammar);
        diagnostics.addInOrderOfPlaces(found);
        return found.hasErrors() ? Optional.empty() : expression;
    }

    /** Reads a text as a template: it is itself but for <code>${...}</code> and <code>%{...}</code>; empty where it is wrong. */
    public static Optional<Expression> parseTemplate(SourceFile source, Diagnostics diagnostics) {
        return parseTemplate(SourceFragment.of(source), diagnostics);
    }

    /** Reads a template found inside another syntax. */
    public static Optional<Expression> parseTemplate(SourceFragment fragment, Diagnostics diagnostics) {
        Diagnostics found = new Diagnostics();
        ParseContext grammar = ParseContext.ofTemplate(fragment, found);
        Optional<Expression> template;
        try {
            template = Optional.of(TreeDepth.checked(grammar, grammar.templates::bare));
        } catch (ParseAbort reported) {
            template = Optional.empty();
        }
        diagnostics.addInOrderOfPlaces(found);
        return found.hasErrors() ? Optional.empty() : template;
    }

    private static Optional<Expression> whole(ParseContext grammar) {
        try {
            Expression expression = TreeDepth.checked(grammar, grammar.expressions::parse);
            if (!grammar.tokens.at(TokenKind.END)) {
                throw grammar.fail(
                        "Extra characters after expression", "The expression is complete, but more follows.");
            }
            return Optional.of(expression);
        } catch (ParseAbort reported) {
            return Optional.empty();
        }
    }
}
