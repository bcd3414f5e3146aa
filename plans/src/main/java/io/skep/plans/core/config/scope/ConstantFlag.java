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
 * @param otherwise the value to use if the attribute is absent or invalid
 */
public record ConstantFlag(String name, boolean otherwise) {

    /** Reads the flag from a block. Reports an error if the value is not a boolean. */
    public boolean in(Block block, EvaluationState evaluation) {
        Optional<AttributeSyntax> attribute = block.body().attribute(name);
        if (attribute.isEmpty()) {
            return otherwise;
        }
        Optional<Value> value = evaluation.value(attribute.get().expression(), Scope.EMPTY);
        Optional<Boolean> truth = value.flatMap(Conversions::toBool).map(Value.Bool::truth);
        if (value.isPresent() && truth.isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Invalid attribute",
                    "\"" + name + "\" must be true or false.",
                    attribute.get().expression().range()));
        }
        return truth.orElse(otherwise);
    }
}
