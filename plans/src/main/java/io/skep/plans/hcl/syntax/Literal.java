package io.skep.plans.hcl.syntax;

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
    record Decimal(String written, SourceRange range) implements Literal {
        /** Returns the exact numeric value. */
        public BigDecimal value() {
            return hasPrefix()
                    ? new BigDecimal(new BigInteger(written.substring(2), written.startsWith("0x") ? 16 : 8))
                    : new BigDecimal(written);
        }

        /** Returns whether the number is written in hexadecimal or octal. */
        public boolean hasPrefix() {
            return written.startsWith("0x") || written.startsWith("0o");
        }
    }

    /** {@code true} or {@code false}. */
    record Bool(boolean value, SourceRange range) implements Literal {}

    /** {@code null}. */
    record Null(SourceRange range) implements Literal {}
}
