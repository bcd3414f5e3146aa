package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.codec.OperandException;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.StrictEvaluation.OperandDepth;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.GetAttribute;
import io.skep.plans.hcl.syntax.Expression.GetIndex;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Evaluates name references, attribute accesses and index expressions. */
final class AccessEvaluator {
    private static final String INVALID_INDEX = "Invalid index";

    /**
     * The most steps between a {@link CompositeGroup} and the key of one of its parts. In {@code
     * stack.shop["a"].services.web}, the steps before {@code web} are {@code shop}, {@code ["a"]} and {@code services}.
     */
    private static final int MAX_STEPS_TO_PART = 3;

    private final Evaluator evaluator;
    private final StrictEvaluation strict;

    AccessEvaluator(Evaluator evaluator, StrictEvaluation strict) {
        this.evaluator = evaluator;
        this.strict = strict;
    }

    Value evaluateName(String name, SourceRange range, Scope scope) {
        return switch (resolveRoot(name, range, scope)) {
            case Root.Plain(Value value) -> value;
            case Root.Group group -> group.whole();
        };
    }

    Value evaluateAttribute(GetAttribute access, Scope scope) {
        return evaluateAttribute(access, scope, List.of());
    }

    /**
     * Evaluates an attribute access that may be part of a longer reference.
     *
     * @param laterKeys the keys that the rest of the reference reads from the result. For {@code a.b} in {@code
     *     a.b.c.d}, they are {@code c} and {@code d}.
     */
    private Value evaluateAttribute(GetAttribute access, Scope scope, List<Value> laterKeys) {
        if (access.source() instanceof Variable(String name, SourceRange range)
                && resolveRoot(name, range, scope) instanceof Root.Group group) {
            return resolveMember(group, access, scope, List.of());
        }
        Optional<Value> part = NestedParts.evaluate(evaluator, access, scope, Optional.empty());
        if (part.isPresent()) {
            return part.get();
        }
        Value source = evaluateSource(access.source(), scope, new Text(access.name()), laterKeys);
        if (source instanceof Entries entries && entries.entries().containsKey(access.name())) {
            return entries.get(access.name());
        }

        // The result is discarded. This only reports an error early; see shapeOf.
        shapeOf(source).ifPresent(shape -> readAttribute(shape, access, scope));
        return strict.apply(
                access,
                List.of(access.source()),
                scope,
                List.of(source),
                OperandDepth.SHALLOW,
                outlineOf(source, new Text(access.name())),
                operands -> readAttribute(operands.getFirst(), access, scope));
    }

    Value evaluateIndex(GetIndex access, Scope scope) {
        return evaluateIndex(access, scope, List.of());
    }

    private Value evaluateIndex(GetIndex access, Scope scope, List<Value> laterKeys) {
        Value key = evaluator.evaluateOrThrow(access.key(), scope);
        Value source = evaluateSource(access.source(), scope, key, laterKeys);

        // As in evaluateAttribute, this only reports an error early.
        if (!OpaqueValues.isUnknown(key) && !OpaqueValues.isSecret(key)) {
            shapeOf(source)
                    .ifPresent(shape -> strict.run(
                            access,
                            List.of(access.source(), access.key()),
                            scope,
                            List.of(shape, key),
                            operands -> element(operands.get(0), operands.get(1))));
        }

        return strict.apply(
                access,
                List.of(access.source(), access.key()),
                scope,
                List.of(source, key),
                OperandDepth.SHALLOW,
                outlineOf(source, key),
                operands -> element(operands.get(0), operands.get(1)));
    }

    /**
     * Returns a stand-in for an unknown value whose type, keys or length are already certain, and otherwise empty. An
     * access that fails on the stand-in is certain to fail on the real value, so the error can be reported before
     * apply.
     */
    private static Optional<Value> shapeOf(Value source) {
        if (!(source instanceof Later later)) {
            return Optional.empty();
        }
        Value example = later.outline().example();
        return Conversions.toText(example).isPresent()
                ? Optional.of(example)
                : later.outline().shape();
    }

    private static Outline outlineOf(Value source, Value key) {
        return source instanceof Later || key instanceof Later
                ? Outline.of(source).part(key)
                : Outline.NONE;
    }

    /**
     * Evaluates the part before the dot or bracket of an attribute or index access. If that part is a member of a
     * {@link Root.Group}, such as {@code host.web}, the group is also given the keys that will be read from the member.
     */
    private Value evaluateSource(Expression source, Scope scope, Value key, List<Value> laterKeys) {
        List<Value> keys = laterKeys.isEmpty()
                ? List.of(key)
                : Stream.concat(Stream.of(key), laterKeys.stream()).toList();
        if (source instanceof GetAttribute access
                && access.source() instanceof Variable(String name, SourceRange range)
                && resolveRoot(name, range, scope) instanceof Root.Group group) {
            return resolveMember(group, access, scope, keys);
        }
        if (startsAtComposite(source, scope)) {
            return source instanceof GetIndex index
                    ? evaluateIndex(index, scope, keys)
                    : evaluateAttribute((GetAttribute) source, scope, keys);
        }
        return NestedParts.evaluate(evaluator, source, scope, Optional.of(key))
                .orElseGet(() -> evaluator.evaluateOrThrow(source, scope));
    }

    /** Returns whether an expression is a traversal that starts at a {@link CompositeGroup} and may lead to one of its parts. */
    private static boolean startsAtComposite(Expression expression, Scope scope) {
        Expression current = expression;
        for (int steps = 0; steps < MAX_STEPS_TO_PART; steps++) {
            if (current instanceof GetAttribute access && access.source() instanceof Variable root) {
                return scope.find(root.name()).orElse(null) instanceof CompositeGroup;
            } else if (current instanceof GetAttribute access) {
                current = access.source();
            } else if (current instanceof GetIndex access) {
                current = access.source();
            }
        }
        return false;
    }

    private static Value resolveMember(Root.Group group, GetAttribute access, Scope scope, List<Value> keys) {
        Optional<Value> member = group instanceof CompositeGroup composite
                ? composite.member(
                        access.name(), keys.stream().map(NestedParts::text).toList(), access.range())
                : group.member(access.name(), keys.isEmpty() ? Optional.empty() : Optional.of(keys.getFirst()));
        return member.orElseThrow(() -> missingMember(group, access.name(), access, scope));
    }

    private static Value readAttribute(Value source, GetAttribute access, Scope scope) {
        if (source instanceof Entries entries) {
            if (entries.entries().containsKey(access.name())) {
                return entries.get(access.name());
            }
            Diagnostic diagnostic = Diagnostic.error(
                            "Unsupported attribute",
                            "This object does not have an attribute named \"" + access.name() + "\".",
                            access.nameRange())
                    .with(new EvaluationFailure.MissingAttribute(access.name()));
            throw EvaluationFailure.of(
                    NameHints.forAttribute(access.name(), entries.entries().keySet())
                            .or(() -> NameHints.forOutput(access))
                            .map(diagnostic::withHint)
                            .orElse(diagnostic),
                    access,
                    scope);
        }
        OperandException error = unsupportedAttribute(source, access.name());
        Diagnostic diagnostic = Diagnostic.error(error.summary(), error.detail(), access.nameRange());
        String hint = error.hint();
        throw EvaluationFailure.of(hint == null ? diagnostic : diagnostic.withHint(hint), access, scope);
    }

    static Root resolveRoot(String name, SourceRange range, Scope scope) {
        return scope.find(name).orElseThrow(() -> unknownName(name, range, scope));
    }

    static EvaluationFailure unknownName(String name, SourceRange range, Scope scope) {
        Diagnostic diagnostic =
                Diagnostic.error("Unknown name", "The name \"" + name + "\" is not defined in this scope.", range);
        return new EvaluationFailure(List.of(diagnostic.withHint(NameHints.forUnknown(name, scope))));
    }

    static EvaluationFailure missingMember(Root.Group group, String name, Expression node, Scope scope) {
        SourceRange range = node instanceof GetAttribute access ? access.nameRange() : node.range();
        Diagnostic diagnostic = Diagnostic.error("Unknown " + group.noun(), group.missing(name), range);
        return EvaluationFailure.of(diagnostic.suggesting(name, group.members()), node, scope);
    }

    /**
     * Returns the element of a collection.
     *
     * @throws OperandException about operand 0 (the collection) or operand 1 (the key)
     */
    private static Value element(Value collection, Value key) {
        return switch (collection) {
            case Items(List<Value> items) -> listElement(items, key);
            case Entries entries -> objectElement(entries, key);
            case Unique _ ->
                throw OperandException.forOperand(
                        0,
                        INVALID_INDEX,
                        "The elements of a set have no index. Convert the set with tolist(...) first.");
            case Nothing _ ->
                throw OperandException.forOperand(0, INVALID_INDEX, "This value is null, so it has no elements.");
            case Text _, Numeric _, Bool _, Later _, Secret _, Masked _ ->
                throw OperandException.forOperand(
                        0,
                        INVALID_INDEX,
                        "This value is " + ValuePrinter.describeType(collection) + ", which has no elements.");
        };
    }

    private static OperandException unsupportedAttribute(Value value, String name) {
        String summary = "Unsupported attribute";
        return switch (value) {
            case Nothing _ ->
                OperandException.of(summary, "This value is null, so it has no attribute \"" + name + "\".");
            case Items _, Unique _ ->
                OperandException.of(
                                summary,
                                "This value is " + ValuePrinter.describeType(value) + ", which has no attributes.")
                        .withHint("Write [*]." + name + " to read the attribute of every element, or [0]." + name
                                + " to read it from one.");
            case Text _, Numeric _, Bool _, Entries _, Later _, Secret _, Masked _ ->
                OperandException.of(
                        summary, "This value is " + ValuePrinter.describeType(value) + ", which has no attributes.");
        };
    }

    private static Value listElement(List<Value> items, Value key) {
        Numeric number = Conversions.toNumber(key)
                .orElseThrow(() -> OperandException.forOperand(
                        1,
                        INVALID_INDEX,
                        "A list index must be a number, but it is " + ValuePrinter.describeType(key) + "."));
        if (number.whole().isEmpty() && number.number().scale() > 0) {
            throw OperandException.forOperand(
                    1, INVALID_INDEX, "A list index must be a whole number, but it has a fractional part.");
        }
        long index = number.whole().orElse(-1);
        if (index < 0 || index >= items.size()) {
            throw OperandException.forOperand(1, INVALID_INDEX, outOfRangeMessage(number, items.size()));
        }
        return items.get((int) index);
    }

    private static String outOfRangeMessage(Numeric number, int size) {
        String prefix = "Index " + number.plain() + " is out of range: ";
        return switch (size) {
            case 0 -> prefix + "the list is empty.";
            case 1 -> prefix + "the only valid index is 0.";
            default -> prefix + "valid indexes are 0 to " + (size - 1) + ".";
        };
    }

    private static Value objectElement(Entries entries, Value key) {
        String name = Conversions.toText(key)
                .orElseThrow(() -> OperandException.forOperand(
                        1,
                        INVALID_INDEX,
                        "An object key must be a string, but it is " + ValuePrinter.describeType(key) + "."))
                .text();
        if (!entries.entries().containsKey(name)) {
            throw OperandException.forOperand(
                            1, INVALID_INDEX, "This object has no element " + ValuePrinter.quote(name) + ".")
                    .withHint(
                            NameSuggester.hint(name, entries.entries().keySet()).orElse(null));
        }
        return entries.get(name);
    }
}
