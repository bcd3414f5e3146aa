package io.skep.plans.hcl.syntax;

import io.skep.plans.text.SourceRange;
import java.util.List;

/**
 * A function call, {@code name(a, b)}. A namespaced name keeps its {@code ::}. If {@code expandFinal} is set, the last
 * argument is a list that is expanded into separate arguments.
 */
public record FunctionCall(
        String name, SourceRange nameRange, List<Expression> arguments, boolean expandFinal, SourceRange range)
        implements Expression {
    public FunctionCall {
        arguments = List.copyOf(arguments);
    }
}
