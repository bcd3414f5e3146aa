package io.skep.plans.schema;

import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Supports blocks with a computed label: {@code driver = { (var.driver) = { ... } }} is equivalent to a {@code driver}
 * block with that label. The object's only key is the label, and its attributes are validated as if they were written
 * in the block.
 */
final class ComputedBlocks implements Function<Expression, Optional<Value>> {

    private final Function<Expression, Optional<Value>> evaluator;
    private final Diagnostics diagnostics;
    /**
     * The values behind the placeholders that {@link #toBody} creates. A block's body consists of
     * expressions, but a computed block is already evaluated. So each of its attributes gets a
     * placeholder expression, which {@link #apply} recognizes by identity.
     */
    private final IdentityHashMap<Expression, Value> placeholderValues = new IdentityHashMap<>(0);

    ComputedBlocks(Function<Expression, Optional<Value>> evaluator, Diagnostics diagnostics) {
        this.evaluator = evaluator;
        this.diagnostics = diagnostics;
    }

    /** Returns the value of an expression, which may be a placeholder created by {@link #toBlock}. */
    @Override
    public Optional<Value> apply(Expression expression) {
        Value value = placeholderValues.get(expression);
        return value == null ? evaluator.apply(expression) : Optional.of(value);
    }

    /**
     * Converts an attribute to the labeled block that it represents. If its value does not have the required form,
     * reports an error and returns empty.
     */
    Optional<Block> toBlock(AttributeSyntax attribute) {
        Optional<Value> value = evaluator.apply(attribute.expression());
        if (value.isEmpty()) {
            return Optional.empty();
        }
        if (Values.revealed(value.get()) instanceof Entries object
                && object.entries().size() == 1
                && Values.revealed(object.entries().firstEntry().getValue()) instanceof Entries content) {
            Label label = new Label(
                    object.entries().firstKey(), attribute.expression().range());
            return Optional.of(new Block(
                    attribute.name(),
                    attribute.nameRange(),
                    List.of(label),
                    toBody(
                            attribute,
                            OpaqueValues.entry(value.get(), label.text()),
                            content.entries().keySet()),
                    attribute.nameRange(),
                    attribute.range()));
        }
        diagnostics.add(Diagnostic.error(
                        "Invalid block",
                        "\"" + attribute.name() + "\" must be an object with one key, whose value is an object.",
                        attribute.expression().range())
                .withHint("Write " + attribute.name() + " \""
                        + (attribute.expression() instanceof Literal.Text label ? label.value() : "...")
                        + "\" { ... }, or " + attribute.name() + " = { (key) = { ... } } if the label is computed.")
                .with(OpaqueValues.containsUnknown(value.get()) ? List.of(DiagnosticKind.VALUE_UNKNOWN) : List.of()));
        return Optional.empty();
    }

    private Body toBody(AttributeSyntax attribute, Value content, Set<String> names) {
        List<AttributeSyntax> attributes = new ArrayList<>();
        names.forEach(name -> {
            Expression placeholder = new Literal.Null(attribute.expression().range());
            placeholderValues.put(placeholder, OpaqueValues.entry(content, name));
            attributes.add(new AttributeSyntax(name, attribute.expression().range(), placeholder, attribute.range()));
        });
        return new Body(attributes, List.of(), attribute.range());
    }
}
