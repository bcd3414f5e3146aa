package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.model.Condition;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads blocks that consist of a condition and an error message: {@code precondition}, {@code postcondition} and {@code
 * assert}.
 */
public final class ConditionReader {
    private static final Set<String> ATTRIBUTES = Set.of("condition", "error_message");

    private final EvaluationState evaluation;

    public ConditionReader(EvaluationState evaluation) {
        this.evaluation = evaluation;
    }

    /** Reads all nested blocks of the given type. Invalid blocks are reported and skipped. */
    public List<Condition> readAll(Block parent, String blockType, Scope scope) {
        return parent.body().blocks(blockType).stream()
                .flatMap(block -> read(block, scope).stream())
                .toList();
    }

    private Optional<Condition> read(Block block, Scope scope) {
        AllowedNames.check(block, ATTRIBUTES, Set.of(), evaluation);
        Optional<AttributeSyntax> condition = block.body().attribute("condition");
        Optional<AttributeSyntax> message = block.body().attribute("error_message");
        if (condition.isEmpty() || message.isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Missing attribute",
                    "The \"" + block.type() + "\" block requires the attributes \"condition\" and \"error_message\".",
                    block.header()));
            return Optional.empty();
        }
        Optional<Value> result =
                evaluation.evaluate(condition.get().expression(), scope).map(OpaqueValues::reveal);
        if (result.isPresent()
                && !OpaqueValues.isUnknown(result.get())
                && Conversions.toBool(result.get()).isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Invalid condition",
                    "A condition must be true or false.",
                    condition.get().expression().range()));
            return Optional.empty();
        }
        Optional<Value> errorMessage = evaluation.evaluate(message.get().expression(), scope);
        return result.isEmpty() || errorMessage.isEmpty()
                ? Optional.empty()
                : Optional.of(new Condition(
                        result.get(),
                        errorMessage.get(),
                        condition.get().expression().range().toString()));
    }
}
