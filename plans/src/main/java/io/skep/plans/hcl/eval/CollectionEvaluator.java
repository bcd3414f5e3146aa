package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.eval.CollectionEvaluator.ObjectBuilder.DuplicateKeys;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ForObject;
import io.skep.plans.hcl.syntax.Expression.ForTuple;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.Splat;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates list and object constructors, for-expressions and splats. An unknown element does not make the whole
 * collection unknown.
 */
final class CollectionEvaluator {

    private final Evaluator evaluator;
    private final StrictEvaluation strict;

    CollectionEvaluator(Evaluator evaluator, StrictEvaluation strict) {
        this.evaluator = evaluator;
        this.strict = strict;
    }

    Value evaluateTuple(TupleConstructor tuple, Scope scope) {
        return chargeBudget(new Items(evaluator.evaluateAll(tuple.items(), scope)), tuple);
    }

    Value evaluateObject(ObjectConstructor object, Scope scope) {
        List<EvaluationFailure> failures = new ArrayList<>();
        ObjectBuilder builder =
                new ObjectBuilder(object.requiresUniqueKeys() ? DuplicateKeys.REJECT : DuplicateKeys.LAST_WINS);
        for (ObjectEntry entry : object.entries()) {
            try {
                Value key = evaluator.evaluateOrThrow(entry.key(), scope);
                builder.put(key, evaluator.evaluateOrThrow(entry.value(), scope), entry.key(), scope);
            } catch (EvaluationFailure failure) {
                failures.add(failure);
            }
        }
        if (!failures.isEmpty()) {
            throw EvaluationFailure.combine(failures);
        }
        return wrapResult(
                object,
                scope,
                builder.build(),
                builder.hasUnknownKey(),
                builder.hasSensitiveKey(),
                builder.keysAndValues());
    }

    Value evaluateForTuple(ForTuple loop, Scope scope) {
        Value collection =
                strict.iterable(evaluator.evaluateOrThrow(loop.header().collection(), scope));
        if (OpaqueValues.isUnknown(collection)) {
            return strict.defer(loop, scope, List.of(collection));
        }
        boolean isSensitive = collection instanceof Secret;
        List<Value> items = new ArrayList<>();
        for (Iteration iteration :
                Iteration.over(evaluator, collection, loop.header().collection(), scope)) {
            Scope loopScope = iteration.bodyScope(scope, loop.header());
            Value include = evaluateCondition(loop.condition(), loopScope);
            if (OpaqueValues.containsUnknown(include)) {
                return strict.defer(loop, scope, List.of(collection, include));
            }
            isSensitive |= include instanceof Secret;
            if (isTrue(include)) {
                items.add(evaluator.evaluateOrThrow(loop.value(), loopScope));
            }
        }
        return wrapResult(loop, scope, new Items(items), false, isSensitive, items);
    }

    Value evaluateForObject(ForObject loop, Scope scope) {
        Value collection =
                strict.iterable(evaluator.evaluateOrThrow(loop.header().collection(), scope));
        if (OpaqueValues.isUnknown(collection)) {
            return strict.defer(loop, scope, List.of(collection));
        }
        boolean isSensitive = collection instanceof Secret;
        ObjectBuilder builder = new ObjectBuilder(DuplicateKeys.REJECT_UNLESS_GROUPED);
        TreeMap<String, List<Value>> groups = new TreeMap<>();
        for (Iteration iteration :
                Iteration.over(evaluator, collection, loop.header().collection(), scope)) {
            Scope loopScope = iteration.bodyScope(scope, loop.header());
            Value include = evaluateCondition(loop.condition(), loopScope);
            if (OpaqueValues.containsUnknown(include)) {
                return strict.defer(loop, scope, List.of(collection, include));
            }
            isSensitive |= include instanceof Secret;
            if (isTrue(include)) {
                Value key = evaluator.evaluateOrThrow(loop.key(), loopScope);
                Value value = evaluator.evaluateOrThrow(loop.value(), loopScope);
                if (loop.grouping()) {
                    value = builder.addToGroup(key, value, groups);
                }
                builder.put(key, value, loop.key(), loopScope);
            }
        }
        return wrapResult(
                loop,
                scope,
                builder.build(),
                builder.hasUnknownKey(),
                isSensitive || builder.hasSensitiveKey(),
                builder.keysAndValues());
    }

    Value evaluateSplat(Splat node, Scope scope) {
        Expression itemExpression = node.itemExpression();
        Value source = strict.iterable(evaluator.evaluateOrThrow(node.source(), scope));
        if (OpaqueValues.isUnknown(source) && !isSingle(Outline.of(source))) {
            return strict.defer(node, scope, List.of(source), splatOutline(Outline.of(source), itemExpression, scope));
        }
        Value unwrapped = source instanceof Secret secret ? secret.inner() : source;
        if (unwrapped instanceof Nothing) {
            return wrapResult(node, scope, new Items(List.of()), false, source instanceof Secret, List.of());
        }
        boolean isSingleValue = !(unwrapped instanceof Items || unwrapped instanceof Unique);
        List<Iteration> iterations = isSingleValue
                ? List.of(new Iteration(Value.NOTHING, source))
                : Iteration.over(evaluator, source, node.source(), scope);
        List<Value> items = new ArrayList<>();
        for (Iteration iteration : iterations) {
            items.add(evaluator.evaluateOrThrow(
                    itemExpression, scope.withValues(Map.of(ExpressionPrinter.SPLAT_ITEM, iteration.value()))));
        }
        return wrapResult(node, scope, new Items(items), false, source instanceof Secret && !isSingleValue, items);
    }

    /** Before the plan is asked, a value may still turn out to be sensitive. */
    private boolean isSingle(Outline source) {
        return evaluator.isReevaluating()
                && source.notNull()
                && source.hasType()
                && !(source.example() instanceof Items);
    }

    private Outline splatOutline(Outline source, Expression itemExpression, Scope scope) {
        if (!(source.example() instanceof Items)) {
            return Outline.NONE;
        }
        List<Value> items = Outline.elements(source.unknown()).stream()
                .map(item -> evaluator.evaluateIfNeeded(
                        itemExpression, scope.withValues(Map.of(ExpressionPrinter.SPLAT_ITEM, item))))
                .toList();
        return source.notNull() && source.shape().isPresent()
                ? Outline.of(new Items(items))
                : Outline.listOf(Outline.ofAny(items));
    }

    private Value wrapResult(
            Expression node, Scope scope, Value result, boolean isUnknown, boolean isSensitive, List<Value> parts) {
        chargeBudget(result, node);
        if (isUnknown || (isSensitive && OpaqueValues.containsUnknown(result))) {
            return strict.defer(node, scope, parts, isUnknown ? Outline.NONE : Outline.ofSensitive(result));
        }
        return isSensitive ? strict.wrapSensitive(node, scope, result) : result;
    }

    private Value chargeBudget(Value value, Expression node) {
        evaluator.budget().chargeValue(value, node.range());
        return value;
    }

    /** Evaluates the condition of a for-expression, which may be unknown or sensitive. */
    private Value evaluateCondition(@Nullable Expression condition, Scope scope) {
        if (condition == null) {
            return new Value.Bool(true);
        }
        Value value = evaluator.evaluateOrThrow(condition, scope);
        if (!OpaqueValues.isUnknown(value)) {
            OperatorEvaluator.requireBool(OpaqueValues.reveal(value), condition, scope);
        }
        return value;
    }

    private static boolean isTrue(Value condition) {
        return Conversions.toBool(OpaqueValues.reveal(condition))
                .map(Value.Bool::truth)
                .orElse(false);
    }

    /** Collects the keys and values of an object while its expression is evaluated. */
    static final class ObjectBuilder {

        /** How a duplicate key is handled. */
        enum DuplicateKeys {
            LAST_WINS,
            REJECT,
            REJECT_UNLESS_GROUPED
        }

        private final DuplicateKeys duplicateKeys;
        private final TreeMap<String, Value> entries = new TreeMap<>();
        private final List<Value> keysAndValues = new ArrayList<>();
        private boolean hasUnknownKey;
        private boolean hasSensitiveKey;
        private boolean grouping;

        ObjectBuilder(DuplicateKeys duplicateKeys) {
            this.duplicateKeys = duplicateKeys;
        }

        void put(Value key, Value value, Expression keyExpression, Scope scope) {
            keysAndValues.add(key);
            keysAndValues.add(value);
            if (OpaqueValues.isUnknown(key)) {
                hasUnknownKey = true;
                return;
            }
            hasSensitiveKey |= key instanceof Secret;
            String name = keyToString(key, keyExpression, scope);
            if (duplicateKeys != DuplicateKeys.LAST_WINS && !grouping && entries.containsKey(name)) {
                String advice = duplicateKeys == DuplicateKeys.REJECT
                        ? "Each key can appear only once in a mapping."
                        : "Write \"...\" after the value to group the values of each key in a list.";
                throw EvaluationFailure.of(
                        "Duplicate object key",
                        "Two elements produce the key " + ValuePrinter.summarize(key) + ". " + advice,
                        keyExpression,
                        scope);
            }
            entries.put(name, value);
        }

        /** Adds a value to the group of its key and returns the group as a list. */
        Value addToGroup(Value key, Value value, Map<String, List<Value>> groups) {
            grouping = true;
            String name =
                    Conversions.toText(OpaqueValues.reveal(key)).map(Text::text).orElse("");
            List<Value> group = groups.computeIfAbsent(name, _ -> new ArrayList<>());
            group.add(value);
            return new Items(group);
        }

        Entries build() {
            return new Entries(entries);
        }

        /** Returns all keys and values in the order they were added. */
        List<Value> keysAndValues() {
            return keysAndValues;
        }

        boolean hasUnknownKey() {
            return hasUnknownKey;
        }

        boolean hasSensitiveKey() {
            return hasSensitiveKey;
        }

        private static String keyToString(Value key, Expression keyExpression, Scope scope) {
            Value revealed = OpaqueValues.reveal(key);
            String actual = revealed instanceof Nothing ? "null" : ValuePrinter.describeType(revealed);
            return Conversions.toText(revealed)
                    .orElseThrow(() -> EvaluationFailure.of(
                            "Invalid object key",
                            "An object key must be a string, but it is " + actual + ".",
                            keyExpression,
                            scope))
                    .text();
        }
    }
}
