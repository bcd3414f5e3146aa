package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.core.config.types.TypeConstraintParser;
import io.skep.plans.core.config.types.TypeConversion;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Evaluates the {@code output} blocks of a module. An output of the root module is shown to the user, so it must be
 * declared sensitive if it contains a sensitive value. A child module's output needs no such declaration, because the
 * value remains sensitive in the calling module.
 */
final class OutputBlocks {

    private final ModuleLocation location;
    private final EvaluationState evaluation;
    private final Scope scope;
    private final DependsOn dependsOn;

    OutputBlocks(ModuleLocation location, EvaluationState evaluation, Scope scope, DependsOn dependsOn) {
        this.dependsOn = dependsOn;
        this.location = location;
        this.evaluation = evaluation;
        this.scope = scope;
    }

    SortedMap<String, Lazy<Value>> lazyValues(SortedMap<String, Block> blocks) {
        TreeMap<String, Lazy<Value>> values = new TreeMap<>();
        blocks.forEach((name, block) -> values.put(
                name,
                new Lazy<>(
                        location.qualify("output." + name), block.header(), evaluation, () -> evaluate(name, block))));
        return values;
    }

    /**
     * Wraps an expression in a call to {@code sensitive}, so that its result can be re-evaluated from its source like
     * any other sensitive value.
     */
    static Expression markSensitive(Expression expression) {
        return new FunctionCall(
                "sensitive", expression.range(), List.of(expression), /* expandFinal= */ false, expression.range());
    }

    private Optional<Value> evaluate(String name, Block block) {
        AllowedNames.check(
                block,
                Set.of("value", "type", "description", "sensitive", "depends_on", "ephemeral", "deprecated"),
                Set.of("precondition"),
                evaluation);
        if (block.body().attribute("depends_on").isPresent()) {
            dependsOn.addresses(block).forEach(evaluation::addDependency);
        }
        Optional<AttributeSyntax> attribute = block.body().attribute("value");
        if (attribute.isEmpty()) {
            evaluation.report(Diagnostic.error(
                    "Missing attribute", "An output requires the attribute \"value\".", block.header()));
            return Optional.empty();
        }
        boolean sensitive = evaluation.constantFlag(block, "sensitive", /* defaultValue= */ false)
                || evaluation.constantFlag(block, "ephemeral", /* defaultValue= */ false);
        Expression expression = attribute.get().expression();
        Optional<Value> value = evaluation
                .evaluate(sensitive ? markSensitive(expression) : expression, scope)
                .map(result -> convert(result, name, block, expression.range()));
        if (location.isRoot() && value.isPresent() && !sensitive && OpaqueValues.containsSecret(value.get())) {
            evaluation.report(Diagnostic.error(
                            "Output refers to sensitive values",
                            "The output \"" + name
                                    + "\" contains a sensitive value, so it must be marked as sensitive.",
                            expression.range())
                    .withHint("Add sensitive = true to the block."));
        }
        return value;
    }

    private Value convert(Value value, String name, Block block, SourceRange range) {
        return block.body()
                .attribute("type")
                .map(attribute -> new TypeConstraintParser(evaluation).parse(attribute.expression()))
                .map(type -> TypeConversion.convert(
                        value, type, "output." + name, range, OpaqueValues.containsSecret(value)))
                .orElse(value);
    }
}
