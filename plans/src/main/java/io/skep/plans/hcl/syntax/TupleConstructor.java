package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;

/** {@code [a, b]}. */
public record TupleConstructor(List<Expression> items, SourceRange range) implements Expression {
    public TupleConstructor {
        items = List.copyOf(items);
    }
}
