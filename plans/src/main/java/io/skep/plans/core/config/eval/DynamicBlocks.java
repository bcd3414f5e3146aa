package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.files.TopologyShapes;
import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.BinaryOperator;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.Binary;
import io.skep.plans.hcl.syntax.Expression.ForTuple;
import io.skep.plans.hcl.syntax.Expression.FunctionCall;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Expression.Parentheses;
import io.skep.plans.hcl.syntax.Expression.TupleConstructor;
import io.skep.plans.hcl.syntax.Expression.Variable;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.LoopHeader;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Expands blocks of the form {@code dynamic "mount" { for_each = ... content { ... } }}, like HCL's dynamic block
 * extension. One block is generated for each element. Its expressions access the element under the block's label, or
 * under the name that {@code iterator} sets.
 */
final class DynamicBlocks {

    private static final Set<String> ATTRIBUTES = Set.of("for_each", "iterator", "labels");
    private static final Set<String> BLOCKS = Set.of("content");
    private static final int MAX_BLOCKS = 10_000;

    private final EvaluationState evaluation;
    private final boolean mayDefer;
    private final IdentityHashMap<Expression, Scope> scopes = new IdentityHashMap<>(0);
    private boolean complete = true;

    /** If {@code mayDefer}, as for a provider's blocks, their number may be unknown or sensitive. */
    DynamicBlocks(EvaluationState evaluation, boolean mayDefer) {
        this.evaluation = evaluation;
        this.mayDefer = mayDefer;
    }

    /** Returns the scope of an expression in a generated block, or the fallback scope for any other expression. */
    Scope scope(Expression expression, Scope fallback) {
        return scopes.getOrDefault(expression, fallback);
    }

    /** Returns whether every dynamic block was expanded. Failures have already been reported. */
    boolean isComplete() {
        return complete;
    }

    /** Returns the body with its dynamic blocks expanded at every depth. */
    Body expand(Body body, Scope scope) {
        return containsDynamicBlock(body) ? expandBody(body, scope, false) : body;
    }

    /** Returns whether a body contains a dynamic block at any depth. */
    static boolean containsDynamicBlock(Body body) {
        for (Block nested : body.blocks()) {
            if (nested.type().equals(TopologyShapes.DYNAMIC) || containsDynamicBlock(nested.body())) {
                return true;
            }
        }
        return false;
    }

    private Body expandBody(Body body, Scope scope, boolean generated) {
        List<AttributeSyntax> attributes = new ArrayList<>();
        body.attributes().forEach(attribute -> attributes.add(generated ? copyWithScope(attribute, scope) : attribute));
        List<Block> blocks = new ArrayList<>();
        Set<String> deferred = new TreeSet<>();
        for (Block block : body.blocks()) {
            if (block.type().equals(TopologyShapes.DYNAMIC)) {
                blocks.addAll(expandBlock(block, scope, deferred));
            } else {
                blocks.add(copyBlock(block, block.type(), block.labels(), expandBody(block.body(), scope, generated)));
            }
        }
        blocks.removeIf(block -> deferred.contains(block.type()));
        deferred.forEach(type -> attributes.add(copyWithScope(asAttribute(body, type), scope)));
        return new Body(attributes, blocks, body.range());
    }

    /** Returns all blocks of one type, written and dynamic, as an attribute whose expression yields the list of them. */
    private AttributeSyntax asAttribute(Body body, String type) {
        List<Block> blocks = body.blocks().stream()
                .filter(block -> typeOf(block).equals(type))
                .toList();
        SourceRange range = blocks.getFirst().header();
        List<Expression> lists = blocks.stream().map(this::asList).toList();
        // No block at all leaves the attribute unset, whereas an empty list tells some providers to remove everything.
        Expression all = new Variable("blocks", range);
        Expression notEmpty = new Binary(
                call("length", List.of(all), range),
                BinaryOperator.NOT_EQUAL,
                call("length", List.of(new TupleConstructor(List.of(), range)), range),
                range);
        Expression candidates = new TupleConstructor(List.of(call("concat", lists, range)), range);
        return new AttributeSyntax(
                type,
                range,
                call(
                        "one",
                        List.of(new ForTuple(new LoopHeader(null, "blocks", candidates), all, notEmpty, range)),
                        range),
                range);
    }

    private static Expression call(String function, List<Expression> arguments, SourceRange range) {
        return new FunctionCall(function, range, arguments, false, range);
    }

    static String typeOf(Block block) {
        return block.type().equals(TopologyShapes.DYNAMIC) && !block.labels().isEmpty()
                ? block.labels().getFirst().text()
                : block.type();
    }

    private Expression asList(Block block) {
        SourceRange range = block.header();
        if (!block.type().equals(TopologyShapes.DYNAMIC)) {
            return new TupleConstructor(List.of(asObject(block.body())), range);
        }
        Optional<Block> content = findContent(block);
        Optional<AttributeSyntax> forEach = findForEach(block);
        if (content.isEmpty() || forEach.isEmpty()) {
            return new TupleConstructor(List.of(), range);
        }
        Expression element = new ObjectConstructor(
                Stream.of("key", "value")
                        .map(name -> new ObjectEntry(new Literal.Text(name, range), new Variable(name, range), range))
                        .toList(),
                false,
                range);
        Expression elements =
                new ForTuple(new LoopHeader("key", "value", forEach.get().expression()), element, null, range);
        LoopHeader header = new LoopHeader(null, iteratorName(block, typeOf(block)), elements);
        return new ForTuple(header, asObject(content.get().body()), null, range);
    }

    private Expression asObject(Body body) {
        Stream<AttributeSyntax> blocks =
                body.blocks().stream().map(DynamicBlocks::typeOf).distinct().map(type -> asAttribute(body, type));
        return new ObjectConstructor(
                Stream.concat(body.attributes().stream(), blocks)
                        .map(attribute -> new ObjectEntry(
                                new Literal.Text(attribute.name(), attribute.nameRange()),
                                attribute.expression(),
                                attribute.range()))
                        .toList(),
                true,
                body.range());
    }

    /** Returns the generated blocks. If their number is unknown and may be, adds their type to {@code deferred} instead. */
    private List<Block> expandBlock(Block dynamic, Scope scope, Set<String> deferred) {
        Optional<Block> content = findContent(dynamic);
        Optional<AttributeSyntax> forEach = findForEach(dynamic);
        if (content.isEmpty() || forEach.isEmpty()) {
            return List.of();
        }
        String type = dynamic.labels().getFirst().text();
        Optional<Value> collection = mayDefer
                ? evaluation.evaluate(forEach.get().expression(), scope)
                : evaluation.evaluateKnown(forEach.get().expression(), scope);
        if (mayDefer
                && collection
                        .filter(value -> value instanceof Value.Later || value instanceof Value.Secret)
                        .isPresent()) {
            deferred.add(type);
            return List.of();
        }
        String iterator = iteratorName(dynamic, type);
        List<Block> blocks = new ArrayList<>();
        elements(forEach.get().expression(), collection).forEach(element -> {
            Scope elementScope = scope.withValues(Map.of(iterator, element));
            evaluateLabels(dynamic, elementScope)
                    .ifPresent(labels -> blocks.add(copyBlock(
                            dynamic, type, labels, expandBody(content.get().body(), elementScope, true))));
        });
        return blocks;
    }

    private Optional<AttributeSyntax> findForEach(Block dynamic) {
        Optional<AttributeSyntax> forEach = dynamic.body().attribute("for_each");
        if (forEach.isEmpty()) {
            reportError("Missing attribute", "A dynamic block requires the attribute \"for_each\".", dynamic.header());
        }
        return forEach;
    }

    private Optional<Block> findContent(Block dynamic) {
        AllowedNames.check(dynamic, ATTRIBUTES, BLOCKS, evaluation);
        List<Block> contents = dynamic.body().blocks("content");
        if (dynamic.labels().size() != 1) {
            reportError(
                    "Wrong number of labels",
                    "A dynamic block requires exactly one label, the type of block to generate: "
                            + "dynamic \"mount\" { ... }.",
                    dynamic.header());
            return Optional.empty();
        }
        if (contents.size() != 1) {
            reportError(
                    "Missing block",
                    "A dynamic block requires exactly one content { ... } block, but has " + contents.size() + ".",
                    dynamic.header());
            return Optional.empty();
        }
        return Optional.of(contents.getFirst());
    }

    private String iteratorName(Block dynamic, String fallback) {
        Optional<AttributeSyntax> attribute = dynamic.body().attribute("iterator");
        if (attribute.isEmpty()) {
            return fallback;
        }
        Optional<String> name = LifecycleReader.keyword(attribute.get().expression());
        if (name.isPresent()) {
            return name.get();
        }
        reportError(
                "Invalid iterator",
                "\"iterator\" must be a bare name. The content block uses it to access the current element.",
                attribute.get().expression().range());
        return fallback;
    }

    /**
     * Returns the key and value of each element, which the content accesses as {@code mount.key} and {@code
     * mount.value}.
     */
    private List<Entries> elements(Expression expression, Optional<Value> value) {
        if (value.isEmpty()) {
            complete = false;
            return List.of();
        }
        List<Entries> elements = new ArrayList<>();
        switch (value.get()) {
            case Entries(var entries) ->
                entries.forEach((key, entryValue) -> elements.add(element(Values.text(key), entryValue)));
            case Value.Items(var items) ->
                items.forEach(item -> elements.add(element(Values.number(elements.size()), item)));
            case Value.Unique(var members) ->
                members.forEach(member -> elements.add(element(Values.text(member), Values.text(member))));
            case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Masked _ ->
                reportError(
                        "Invalid for_each",
                        "\"for_each\" must be a list, a set or a map, but is " + ValuePrinter.describeType(value.get())
                                + ".",
                        expression.range());
            case Value.Secret _ ->
                reportError(
                        "Sensitive value in for_each",
                        "A sensitive value cannot be used in \"for_each\", because the plan shows the number of blocks.",
                        expression.range());
            case Value.Later _ ->
                reportError(
                        "for_each known only after apply",
                        "The number of generated blocks must be known at plan time.",
                        expression.range());
        }
        if (elements.size() > MAX_BLOCKS) {
            reportError(
                    "Invalid for_each",
                    "A dynamic block can generate at most " + MAX_BLOCKS + " blocks.",
                    expression.range());
            return List.of();
        }
        return elements;
    }

    private static Entries element(Value key, Value value) {
        return new Entries(new TreeMap<>(Map.of("key", key, "value", value)));
    }

    private Optional<List<Label>> evaluateLabels(Block dynamic, Scope scope) {
        Optional<AttributeSyntax> attribute = dynamic.body().attribute("labels");
        if (attribute.isEmpty()) {
            return Optional.of(List.of());
        }
        if (!(attribute.get().expression() instanceof TupleConstructor list)) {
            reportError(
                    "Invalid labels",
                    "\"labels\" must be a list of strings.",
                    attribute.get().expression().range());
            return Optional.empty();
        }
        List<Label> labels = new ArrayList<>();
        for (Expression item : list.items()) {
            Optional<Value> value = evaluation.evaluateKnown(item, scope);
            Optional<Value.Text> text = value.filter(candidate -> !OpaqueValues.isUnknown(candidate))
                    .flatMap(Conversions::toText);
            if (text.isEmpty()) {
                reportError("Invalid labels", "A label must be a string that is known at plan time.", item.range());
                return Optional.empty();
            }
            labels.add(new Label(text.get().text(), item.range()));
        }
        return Optional.of(labels);
    }

    /** Copies an attribute with a distinct expression object, so that each element's copy can have its own scope. */
    private AttributeSyntax copyWithScope(AttributeSyntax attribute, Scope scope) {
        Expression wrapped =
                new Parentheses(attribute.expression(), attribute.expression().range());
        scopes.put(wrapped, scope);
        return new AttributeSyntax(attribute.name(), attribute.nameRange(), wrapped, attribute.range());
    }

    private static Block copyBlock(Block block, String type, List<Label> labels, Body body) {
        return new Block(type, block.typeRange(), labels, body, block.header(), block.range());
    }

    private void reportError(String summary, String detail, SourceRange range) {
        complete = false;
        evaluation.report(Diagnostic.error(summary, detail, range));
    }
}
