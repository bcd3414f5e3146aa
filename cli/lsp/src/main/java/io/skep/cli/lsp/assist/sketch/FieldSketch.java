package io.skep.cli.lsp.assist.sketch;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Token;
import io.skep.plans.hcl.parser.HclSyntax;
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
        // A heredoc needs the end of its last line.
        return HclSyntax.parseExpression(new SourceFile("value.hcl", value + "\n"), new Diagnostics())
                .flatMap(parsed -> parsed instanceof Literal.Text text ? Optional.of(text.value()) : Optional.empty());
    }
}
