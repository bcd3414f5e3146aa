package io.skep.plans.hcl.eval;

import io.skep.plans.hcl.eval.ReferenceFinder.Reference;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Builds the {@link Source} from which an unknown or sensitive value is recomputed later. A source consists of the text
 * of the expression and its captured values: the values that it reads from its scope, reduced to the members that the
 * text refers to.
 *
 * <p>The result of a call that reads a file is captured with the text of the call as its key, so that a saved plan does
 * not depend on other files. Values passed to {@code sensitive} are captured as secrets.
 */
final class Captures {

    private final Evaluator evaluator;
    private final Scope scope;
    private final CaptureTree captured = new CaptureTree();

    private Captures(Evaluator evaluator, Scope scope) {
        this.evaluator = evaluator;
        this.scope = scope;
    }

    static Source captureSource(Evaluator evaluator, Expression node, Scope scope) {
        return captureSource(evaluator, node, scope, ReferenceFinder.scan(node));
    }

    /**
     * Returns the source of an unknown value. If the expression reads secrets only inside {@code nonsensitive}, the
     * source is marked as disclosed, so that the future value is not treated as sensitive.
     */
    static Source captureUnknown(Evaluator evaluator, Expression node, Scope scope) {
        ReferenceFinder finder = ReferenceFinder.scan(node);
        Source source = captureSource(evaluator, node, scope, finder);
        if (!finder.mayDiscloseAll() || !FutureSecrets.isOrWillBeSecret(source.captured())) {
            return source;
        }
        Captures undisclosed = new Captures(evaluator, scope);
        try {
            finder.undisclosedReferences().forEach(undisclosed::capture);
        } catch (EvaluationFailure _) {
            // The failing reference is an argument of a file-reading call in a branch that is not taken.
            return source;
        }
        return FutureSecrets.isOrWillBeSecret(undisclosed.captured.toEntries())
                ? source
                : FutureSecrets.disclosed(source);
    }

    private static Source captureSource(Evaluator evaluator, Expression node, Scope scope, ReferenceFinder finder) {
        Captures captures = new Captures(evaluator, scope);
        finder.references().forEach(captures::capture);
        finder.fileReadingCalls().forEach(captures::captureCall);
        finder.providerCalls().forEach(captures::captureProvider);
        return new Source(ExpressionPrinter.print(node), captures.captured.toEntries());
    }

    /**
     * Captures the result of a file-reading call, with the text of the call as its key. If an argument is unknown or
     * sensitive, captures the references in the arguments instead.
     */
    private void captureCall(FunctionCall call) {
        try {
            boolean isPlain = call.arguments().stream()
                    .map(argument -> evaluator.evaluateOrThrow(argument, scope))
                    .noneMatch(argument ->
                            OpaqueValues.containsUnknown(argument) || OpaqueValues.containsSecret(argument));
            if (isPlain) {
                captured.putLeaf(ExpressionPrinter.print(call), evaluator.evaluateOrThrow(call, scope));
            } else {
                call.arguments()
                        .forEach(argument -> ReferenceFinder.findAll(argument).forEach(this::capture));
            }
        } catch (EvaluationFailure _) {
            // Capture nothing. The call is inside try or can, or in a branch that is not taken, so its failure does not
            // matter on reevaluation either.
        }
    }

    private void captureProvider(FunctionCall call) {
        ProviderCalls.provider(evaluator.functions(), call, scope)
                .ifPresent(provider -> captured.putLeaf(call.name(), Values.text(provider)));
    }

    private void capture(Reference reference) {
        try {
            captureOrThrow(reference);
        } catch (EvaluationFailure failure) {
            if (!reference.inTry()) {
                throw failure;
            }
            // Capture nothing, so that the try or can call fails in the same way on reevaluation.
        }
    }

    private void captureOrThrow(Reference reference) {
        // Try this before looking up the root name. When a saved expression is evaluated again, its scope has the
        // captured resources of a module, but not the name "module" itself.
        if (captureNestedParts(reference)) {
            return;
        }
        Root root = scope.find(reference.root()).orElse(null);
        if (root == null) {
            throw AccessEvaluator.unknownName(reference.root(), reference.node().range(), scope);
        }
        List<String> path = resolvePath(reference);
        switch (root) {
            case Root.Plain(Value value) -> put(captured, reference.root(), value, path);
            case Root.Group group when path.isEmpty() -> captured.putLeaf(reference.root(), group.whole());
            case Root.Group group -> captureMember(group, reference, path);
        }
    }

    /** Captures the resources inside modules that a reference names. Returns false if it names none. */
    private boolean captureNestedParts(Reference reference) {
        List<Optional<String>> path = steps(NestingGroup.NAME, reference);
        Map<List<String>, Value> parts = NestedParts.readBy(reference.traversal(), path, scope);
        parts.forEach((steps, value) -> put(
                captured,
                NestedParts.capturedName(steps),
                value,
                path.stream()
                        .skip(steps.size())
                        .takeWhile(Optional::isPresent)
                        .flatMap(Optional::stream)
                        .toList()));
        return !parts.isEmpty();
    }

    /** Returns all steps of a reference that starts at the given name. A key that varies within the expression is empty. */
    private List<Optional<String>> steps(String root, Reference reference) {
        return NestedParts.path(
                root,
                reference.traversal(),
                key -> ReferenceFinder.usesNoBoundName(key, reference.boundNames())
                        ? NestedParts.text(evaluator.evaluateIfNeeded(key, scope))
                        : Optional.empty());
    }

    /**
     * Returns the keys that lead from the root name to the referenced part, up to the first computed key that is not a
     * known primitive.
     */
    private List<String> resolvePath(Reference reference) {
        List<String> keys = new ArrayList<>();
        for (ReferenceFinder.PathStep step : reference.path()) {
            Optional<String> key = switch (step) {
                case ReferenceFinder.PathStep.Name(String name) -> Optional.of(name);
                case ReferenceFinder.PathStep.Key(Expression keyExpression) ->
                    Conversions.toText(evaluator.evaluateIfNeeded(keyExpression, scope))
                            .map(Value.Text::text);
            };
            if (key.isEmpty()) {
                break;
            }
            keys.add(key.get());
        }
        return keys;
    }

    private void captureMember(Root.Group group, Reference reference, List<String> path) {
        String name = path.getFirst();
        Optional<Value> elementKey = path.size() > 1 ? Optional.of(Values.text(path.get(1))) : Optional.empty();
        Optional<Value> member = group instanceof CompositeGroup composite
                ? composite.member(
                        name,
                        steps(reference.root(), reference).stream().skip(1).toList(),
                        reference.node().range())
                : group.member(name, elementKey);
        Value value = member.orElseThrow(() -> AccessEvaluator.missingMember(group, name, reference.node(), scope));
        Optional<Root.Definition> definition = reference.inSensitive() ? group.definition(name) : Optional.empty();
        CaptureTree tree = captured.subtree(reference.root());
        // A local value inside sensitive(...) must not be stored in plain text. Capture it as a secret, or as an
        // unknown value that will be a secret if it waits for a resource.
        if (definition.isPresent() && !(value instanceof Secret)) {
            Source source = sensitiveSource(definition.get());
            tree.putLeaf(
                    name,
                    OpaqueValues.origins(List.of(value)).isEmpty()
                            ? new Secret(value, source)
                            : new Value.Later(
                                    new Source("sensitive(" + source.expression() + ")", source.captured()),
                                    OpaqueValues.origins(List.of(value))));
        } else {
            put(tree, name, value, path.subList(1, path.size()));
        }
    }

    /**
     * Returns the source for a local value that is passed to {@code sensitive}. Its references are captured as if they
     * were also inside that call, so that none is stored in plain text.
     */
    private Source sensitiveSource(Root.Definition definition) {
        Captures inner = new Captures(evaluator, definition.scope());
        for (Reference reference : ReferenceFinder.findAll(definition.expression())) {
            inner.capture(reference.asSensitive());
        }
        ReferenceFinder.scan(definition.expression()).providerCalls().forEach(inner::captureProvider);
        return new Source(ExpressionPrinter.print(definition.expression()), inner.captured.toEntries());
    }

    /**
     * Captures only the part of a value that {@code path} leads to. Objects are reduced to the key that is read, and a
     * list with unknown elements to the index that is read. Any other value is captured whole.
     */
    private static void put(CaptureTree tree, String name, Value value, List<String> path) {
        if (!path.isEmpty()
                && value instanceof Entries entries
                && entries.entries().containsKey(path.getFirst())) {
            put(tree.subtree(name), path.getFirst(), entries.get(path.getFirst()), path.subList(1, path.size()));
        } else if (!path.isEmpty()
                && value instanceof Value.Items(var items)
                && path.getFirst().matches("0|[1-9]\\d{0,8}")
                && Integer.parseInt(path.getFirst()) < items.size()
                && OpaqueValues.containsUnknown(value)) {
            CaptureTree list = tree.subtree(name);
            list.isList = true;
            put(list, path.getFirst(), items.get(Integer.parseInt(path.getFirst())), path.subList(1, path.size()));
        } else {
            tree.putLeaf(name, value);
        }
    }

    /** A tree of captured values by name. A whole value takes precedence over captured parts of it. */
    private static final class CaptureTree {
        private final Map<String, Value> leaves = new TreeMap<>();
        private final Map<String, CaptureTree> subtrees = new TreeMap<>();

        private boolean isList;

        void putLeaf(String name, Value value) {
            leaves.put(name, value);
        }

        CaptureTree subtree(String name) {
            return subtrees.computeIfAbsent(name, _ -> new CaptureTree());
        }

        Entries toEntries() {
            TreeMap<String, Value> entries = new TreeMap<>();
            subtrees.forEach((name, tree) -> entries.put(name, tree.isList ? tree.toItems() : tree.toEntries()));
            entries.putAll(leaves);
            return new Entries(entries);
        }

        /** Returns the captured elements as a list. The elements that the expression does not read are null. */
        private Value toItems() {
            Entries elements = toEntries();
            int last = elements.entries().keySet().stream()
                    .mapToInt(Integer::parseInt)
                    .max()
                    .orElseThrow();
            return new Value.Items(IntStream.rangeClosed(0, last)
                    .mapToObj(index -> elements.get(String.valueOf(index)))
                    .toList());
        }
    }
}
