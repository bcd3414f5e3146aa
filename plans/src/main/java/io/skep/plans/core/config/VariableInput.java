package io.skep.plans.core.config;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import java.nio.file.Path;

/** A source of variable values that is passed when skep is invoked. Later inputs override earlier ones. */
public sealed interface VariableInput {

    /**
     * A {@code -var name=text} flag. The text is parsed as an expression if the variable has a collection or structural
     * type.
     */
    record Flag(String name, String text) implements VariableInput {}

    /** A {@code -var-file file} flag. */
    record VarFile(Path file) implements VariableInput {}

    /** A value that a test computed from the expression at {@code range}. */
    record Computed(String name, Value value, SourceRange range) implements VariableInput {}
}
