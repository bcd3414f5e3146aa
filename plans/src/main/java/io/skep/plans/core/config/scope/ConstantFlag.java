package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import java.util.Optional;

/**
 * An attribute that is true or false whatever the topology holds, so that nothing may be referred to in it:
 * {@code sensitive}, {@code nullable}.
 *
 * @param otherwise what it is where it is not written, or wrongly
 */
public record ConstantFlag(String name, boolean otherwise) {

    /** Reads it in a block; what is neither true nor false is reported. */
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
