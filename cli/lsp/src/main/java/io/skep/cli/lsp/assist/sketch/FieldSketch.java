package io.skep.cli.lsp.assist.sketch;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import java.util.List;
import java.util.Optional;

/**
 * A name, an equals sign and whatever follows.
 *
 * @param value the text after the equals sign, without the comments and spaces around it
 * @param tokens the equals sign, and then the tokens of the value
 */
public record FieldSketch(WordSketch name, String value, List<Token> tokens, int end) implements ItemSketch {

    /** Returns the value if it is a valid string or heredoc without a template. */
    public Optional<String> literalText() {
        return expression()
                .flatMap(parsed -> parsed instanceof Literal.Text text ? Optional.of(text.value()) : Optional.empty());
    }

    /** Returns the value if it parses. Its offsets count from the start of the value. */
    public Optional<Expression> expression() {
        // A heredoc needs the end of its last line.
        return HclSyntax.parseExpression(new SourceFile("value.hcl", value + "\n"), new Diagnostics());
    }

    /** Returns a part of {@link #expression} as it is written in the file. */
    public WordSketch wordOf(Expression part) {
        int valueStart = tokens.get(1).start();
        int from = part.range().start().offset();
        int to = Math.min(part.range().end().offset(), value.length());
        return new WordSketch(value.substring(from, to), valueStart + from, valueStart + to);
    }
}
