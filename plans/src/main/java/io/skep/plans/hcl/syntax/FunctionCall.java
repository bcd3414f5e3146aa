package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;

/** {@code name(a, b)}; a namespaced name keeps its {@code ::}. Where {@code expandFinal}, the last argument is a list whose elements are the arguments. */
public record FunctionCall(String name, SourceRange nameRange, List<Expression> arguments, boolean expandFinal, SourceRange range)
        implements Expression {
    public FunctionCall {
        arguments = List.copyOf(arguments);
    }
}
