package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;

/** One value somebody gave to a variable. */
public sealed interface VariableValue {

    /** Text from the command line or the environment; {@code from} says which: {@code -var size}. */
    record Raw(String text, String from) implements VariableValue {}

    /** An attribute of a file of variables. */
    record Written(Expression expression) implements VariableValue {}

    /** An argument of a module, written where the module is asked for. */
    record Passed(Expression expression, Scope scope) implements VariableValue {}

    /** A value that was computed where {@code place} is. */
    record Valued(Value value, SourceRange place) implements VariableValue {}

    /** A value that was computed before, in a saved plan. */
    record Known(Value value) implements VariableValue {}
}
