package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;

/** A value provided for a variable, in the form in which its source supplies it. */
public sealed interface VariableValue {

    /** Text from the command line or the environment. {@code origin} names the source, such as {@code -var size}. */
    record Raw(String text, String origin) implements VariableValue {}

    /** An attribute in a variable file. */
    record FromFile(Expression expression) implements VariableValue {}

    /** An argument in a {@code module} block, with the scope of the calling module. */
    record ModuleArgument(Expression expression, Scope scope) implements VariableValue {}

    /** A value that was already computed from the expression at {@code range}. */
    record Computed(Value value, SourceRange range) implements VariableValue {}

    /** A value stored in a saved plan. */
    record Saved(Value value) implements VariableValue {}
}
