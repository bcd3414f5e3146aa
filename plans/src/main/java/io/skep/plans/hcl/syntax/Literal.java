package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.math.BigDecimal;
import java.math.BigInteger;

/** A value written out. A quoted string or heredoc without any {@code ${...}} or {@code %{...}} is a literal, not a {@link Template}. */
public sealed interface Literal extends Expression {
    /** A string; escapes are resolved, and the text is otherwise as written (not normalised). */
    record Text(String value, SourceRange range) implements Literal {}

    /** A number, exactly as written, in a spelling that {@link BigDecimal} reads or with YAML's prefix {@code 0x} or {@code 0o}: no rounding whatever its size. */
    record Decimal(String written, SourceRange range) implements Literal {
        /** The number. */
        public BigDecimal value() {
            return hasPrefix()
                    ? new BigDecimal(new BigInteger(written.substring(2), written.startsWith("0x") ? 16 : 8))
                    : new BigDecimal(written);
        }

        /** Whether it is written in another base than ten. */
        public boolean hasPrefix() {
            return written.startsWith("0x") || written.startsWith("0o");
        }
    }

    /** {@code true} or {@code false}. */
    record Bool(boolean value, SourceRange range) implements Literal {}

    /** {@code null}. */
    record Null(SourceRange range) implements Literal {}
}
