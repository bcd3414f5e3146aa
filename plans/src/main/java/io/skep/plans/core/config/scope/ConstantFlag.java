package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import java.util.Optional;

/**
 * A boolean attribute that must be constant and may not contain references, such as {@code sensitive} or {@code
 * nullable}.
 *
 * @param defaultValue the value to use if the attribute is absent or invalid
 */
public record ConstantFlag(String name, boolean defaultValue) {

    /** Reads the flag from a block. Reports an error if the value is not a boolean. */
    public boolean read(Block block, EvaluationState evaluation) {
        Optional<AttributeSyntax> attribute = block.body().attribute(name);
        if (attribute.isEmpty()) {
            return defaultValue;
        }
        Optional<Value> value = evaluation.evaluate(attribute.get().expression(), Scope.EMPTY);
        Optional<Boolean> flag = value.flatMap(Conversions::toBool).map(Value.Bool::truth);
        if (value.isPresent() && flag.isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Invalid attribute",
                    "\"" + name + "\" must be true or false.",
                    attribute.get().expression().range()));
        }
        return flag.orElse(defaultValue);
    }
}
