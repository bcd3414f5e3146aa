package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.ConstantFlag;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.FunctionCall;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Evaluates the {@code output} blocks of a module. A root output is shown to the user, so it must be declared sensitive
 * if it contains a sensitive value. In a child module's output, a value stays sensitive without that declaration.
 */
final class OutputBlocks {

    private final ModuleLocation place;
    private final EvaluationState evaluation;
    private final Scope scope;
    private final DependsOn dependsOn;

    OutputBlocks(ModuleLocation place, EvaluationState evaluation, Scope scope, DependsOn dependsOn) {
        this.dependsOn = dependsOn;
        this.place = place;
        this.evaluation = evaluation;
        this.scope = scope;
    }

    SortedMap<String, Lazy<Value>> lazily(SortedMap<String, Block> blocks) {
        TreeMap<String, Lazy<Value>> values = new TreeMap<>();
        blocks.forEach((name, block) -> values.put(
                name, new Lazy<>(place.full("output." + name), block.header(), evaluation, () -> value(name, block))));
        return values;
    }

    /**
     * Wraps an expression in a call to {@code sensitive}, so that the value can be re-evaluated from its source like
     * any other.
     */
    static Expression hidden(Expression written) {
        return new FunctionCall("sensitive", written.range(), List.of(written), false, written.range());
    }

    private Optional<Value> value(String name, Block block) {
        AllowedNames.check(
                block, Set.of("value", "description", "sensitive", "depends_on"), Set.of("precondition"), evaluation);
        if (block.body().attribute("depends_on").isPresent()) {
            dependsOn.addresses(block).forEach(evaluation::needs);
        }
        Optional<AttributeSyntax> attribute = block.body().attribute("value");
        if (attribute.isEmpty()) {
            evaluation.report(
                    Diagnostic.error("Missing attribute", "An output requires the attribute \"value\".", block.header()));
            return Optional.empty();
        }
        boolean sensitive = new ConstantFlag("sensitive", false).in(block, evaluation);
        Expression written = attribute.get().expression();
        Optional<Value> value = evaluation.value(sensitive ? hidden(written) : written, scope);
        if (place.top() && value.isPresent() && !sensitive && OpaqueValues.hasSecret(value.get())) {
            evaluation.report(Diagnostic.error(
                            "Output refers to sensitive values",
                            "The output \"" + name + "\" contains a sensitive value, so it must be marked as sensitive.",
                            written.range())
                    .withHint("Add sensitive = true to the block."));
        }
        return value;
    }
}
