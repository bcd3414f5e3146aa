package io.skep.plans.hcl.syntax;

import io.skep.plans.hcl.syntax.Expression.Template;
import io.skep.plans.text.SourceRange;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * A literal value. A quoted string or heredoc without any {@code ${...}} or {@code %{...}} is a literal, not a {@link
 * Template}.
 */
public sealed interface Literal extends Expression {
    /** A string literal. Escapes are resolved, but the text is not normalized. */
    record Text(String value, SourceRange range) implements Literal {}

    /**
     * A number literal, stored exactly as written and never rounded. The text is in a format that {@link BigDecimal}
     * accepts, or has the YAML prefix {@code 0x} or {@code 0o}.
     */
    record Decimal(String sourceText, SourceRange range) implements Literal {
        /** Returns the exact numeric value. */
        public BigDecimal value() {
            return hasRadixPrefix()
                    ? new BigDecimal(new BigInteger(sourceText.substring(2), sourceText.startsWith("0x") ? 16 : 8))
                    : new BigDecimal(sourceText);
        }

        /** Returns whether the number is written in hexadecimal or octal. */
        public boolean hasRadixPrefix() {
            return sourceText.startsWith("0x") || sourceText.startsWith("0o");
        }
    }

    /** {@code true} or {@code false}. */
    record Bool(boolean value, SourceRange range) implements Literal {}

    /** {@code null}. */
    record Null(SourceRange range) implements Literal {}
}
