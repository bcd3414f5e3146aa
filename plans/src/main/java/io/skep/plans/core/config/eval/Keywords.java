package io.skep.plans.core.config.eval;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.Variable;
import io.skep.plans.text.value.ValuePrinter;
import java.util.Optional;

/** Reads a bare word, such as the {@code all} of {@code ignore_changes = all}. */
final class Keywords {

    private Keywords() {}

    /** Returns the word. YAML and JSON have no bare words, so a string that holds an identifier counts too. */
    static Optional<String> of(Expression expression) {
        return switch (expression) {
            case Variable variable -> Optional.of(variable.name());
            case Literal.Text text when ValuePrinter.isIdentifier(text.value()) -> Optional.of(text.value());
            default -> Optional.empty();
        };
    }
}
