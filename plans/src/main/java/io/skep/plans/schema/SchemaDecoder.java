package io.skep.plans.schema;

import io.skep.plans.hcl.data.BareNumbers;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads a body by a schema: evaluates and converts its attributes, fills in defaults, goes into nested blocks, and
 * reports everything that does not fit, each at its place.
 */
public final class SchemaDecoder {

    private final ComputedBlocks evaluation;
    private final Diagnostics diagnostics;
    private final SortedMap<String, SourceRange> written = new TreeMap<>();

    private SchemaDecoder(Function<Expression, Optional<Value>> evaluation, Diagnostics diagnostics) {
        this.evaluation = new ComputedBlocks(evaluation, diagnostics);
        this.diagnostics = diagnostics;
    }

    /**
     * The checked body. It is as complete as the errors allow; whether it may be used the diagnostics tell.
     *
     * @param title of the block in messages: {@code host "web"}
     * @param besides names of attributes that are allowed and are somebody else's to read
     * @param evaluation gives an expression its value, or reports why it has none
     */
    public static DecodedBody decode(
            Body body,
            Schema schema,
            String title,
            SourceRange header,
            Set<String> besides,
            Function<Expression, Optional<Value>> evaluation,
            Diagnostics diagnostics) {
        SchemaDecoder check = new SchemaDecoder(evaluation, diagnostics);
        Entries values = check.body(body, schema, title, header, "", besides);
        return new DecodedBody(values, check.written);
    }

    private Entries body(Body body, Schema schema, String title, SourceRange header, String prefix, Set<String> besides) {
        TreeMap<String, Value> values = new TreeMap<>();
        Map<String, String> spelled = new TreeMap<>();
        for (var attribute : body.attributes()) {
            if (besides.contains(attribute.name())) {
                continue;
            }
            Optional<Alias> alias = schema.alias(attribute.name());
            Optional<Attribute> known =
                    schema.attribute(alias.map(Alias::attribute).orElse(attribute.name()));
            if (known.isEmpty() && labelled(schema, attribute.name())) {
                continue; // read with the blocks
            }
            if (known.isEmpty()) {
                unknownAttribute(attribute, schema, title, besides);
            } else {
                once(attribute, known.get(), spelled);
                written.put(prefix + known.get().name(), attribute.range());
                attribute(attribute, known.get(), alias, prefix, values);
            }
        }
        for (Attribute attribute : schema.attributes()) {
            unwritten(attribute, spelled.keySet(), title, header, values);
        }
        unknownBlocks(body, schema, title);
        for (Nested nested : schema.blocks()) {
            nested(body, nested, title, header, prefix, values);
        }
        return new Entries(values);
    }

    /** Notes under which name an attribute is written, and refuses a second one. */
    private void once(AttributeSyntax attribute, Attribute known, Map<String, String> spelled) {
        String first = spelled.putIfAbsent(known.name(), attribute.name());
        if (first != null && !first.equals(attribute.name())) {
            diagnostics.error(
                    "Duplicate attribute",
                    "\"" + first + "\" and \"" + attribute.name() + "\" are two names of one setting; keep one.",
                    attribute.nameRange());
        }
    }

    private void attribute(
            AttributeSyntax attribute,
            Attribute known,
            Optional<Alias> alias,
            String prefix,
            Map<String, Value> values) {
        SourceRange place = attribute.expression().range();
        Optional<Value> value = evaluation.apply(asTyped(attribute.expression(), known.type()));
        if (value.isPresent() && value.get() instanceof Value.Nothing) {
            if (known.required()) {
                diagnostics.error("Missing value", "\"" + prefix + known.name() + "\" must not be null.", place);
            }
            return;
        }
        value.map(found -> alias.isEmpty() ? found : alias.get().translated(found, known.type()))
                .flatMap(found -> AttributeConversion.convert(found, known.type(), prefix + known.name(), place, diagnostics))
                .ifPresent(converted -> values.put(known.name(), converted));
    }

    private static Expression asTyped(Expression expression, Type type) {
        return switch (type) {
            case Type.Text _, Type.Reference _ -> BareNumbers.asTyped(expression, _ -> true);
            case Type.OneOf(List<String> words) -> BareNumbers.asTyped(expression, words::contains);
            case Type.Form(String pattern, String _) -> BareNumbers.asTyped(expression, text -> text.matches(pattern));
            case Type.ListOf(Type element, boolean _) ->
                BareNumbers.inItems(expression, (_, item) -> asTyped(item, element));
            case Type.MapOf(Type element, boolean _) ->
                BareNumbers.inEntries(expression, (_, value) -> asTyped(value, element));
            case Type.Number _, Type.Bool _, Type.Duration _, Type.Size _, Type.Anything _ -> expression;
        };
    }

    private void unwritten(
            Attribute attribute, Set<String> named, String title, SourceRange header, Map<String, Value> values) {
        if (attribute.required() && !named.contains(attribute.name())) {
            diagnostics.error(
                    "Missing attribute",
                    title + " needs the attribute \"" + attribute.name() + "\": " + attribute.meaning(),
                    header);
        }
        boolean given = values.containsKey(attribute.name());
        if (!given && !(attribute.otherwise() instanceof Value.Nothing)) {
            values.put(attribute.name(), attribute.otherwise());
        }
    }

    private void unknownAttribute(
            AttributeSyntax attribute, Schema schema, String title, Set<String> besides) {
        String name = attribute.name();
        if (schema.block(name).isPresent()) {
            diagnostics.add(Diagnostic.error(
                            "Block written as an attribute",
                            "\"" + name + "\" of " + title + " is a block.",
                            attribute.nameRange())
                    .withHint("Write " + name + " { ... } without the equals sign."));
            return;
        }
        Set<String> names = names(schema);
        names.addAll(besides);
        Diagnostic diagnostic = Diagnostic.error(
                "Unknown attribute", title + " has no attribute \"" + name + "\".", attribute.nameRange());
        diagnostics.add(NameSuggester.hint(name, names).map(diagnostic::withHint).orElse(diagnostic));
    }

    private void unknownBlocks(Body body, Schema schema, String title) {
        for (Block block : body.blocks()) {
            String name = block.type();
            if (schema.block(name).isPresent()) {
                continue;
            }
            if (schema.attribute(name).isPresent()) {
                diagnostics.add(Diagnostic.error(
                                "Attribute written as a block",
                                "\"" + name + "\" of " + title + " is an attribute.",
                                block.header())
                        .withHint("Write " + name + " = { ... } with an equals sign."));
                continue;
            }
            Diagnostic diagnostic =
                    Diagnostic.error("Unknown block", title + " has no block \"" + name + "\".", block.typeRange());
            diagnostics.add(
                    NameSuggester.hint(name, names(schema)).map(diagnostic::withHint).orElse(diagnostic));
        }
    }

    private void nested(
            Body body, Nested nested, String title, SourceRange header, String prefix, Map<String, Value> values) {
        List<Block> blocks = body.blocks(nested.name());
        Optional<AttributeSyntax> computed =
                nested.labelled().isEmpty() ? Optional.empty() : body.attribute(nested.name());
        computed.flatMap(evaluation::block).ifPresent(blocks::add);
        if (blocks.isEmpty()) {
            if (nested.required() && computed.isEmpty()) {
                String label = nested.labelled().isEmpty() ? "" : " \"...\"";
                diagnostics.error(
                        "Missing block", title + " needs a block " + nested.name() + label + " { ... }.", header);
            }
            return;
        }
        if (!nested.repeated()) {
            blocks.subList(1, blocks.size())
                    .forEach(again -> diagnostics.error(
                            "Duplicate block",
                            title + " may have one block \"" + nested.name() + "\"; the first is at "
                                    + blocks.getFirst().header() + ".",
                            again.header()));
            one(blocks.getFirst(), nested, title, prefix + nested.name())
                    .ifPresent(value -> values.put(nested.name(), value));
            return;
        }
        List<Value> items = new ArrayList<>();
        for (Block block : blocks) {
            one(block, nested, title, prefix + nested.name() + "[" + items.size() + "]")
                    .ifPresent(items::add);
        }
        values.put(nested.name(), new Items(items));
    }

    private Optional<Entries> one(Block block, Nested nested, String title, String path) {
        written.put(path, block.header());
        String inner = block.title() + " of " + title;
        if (nested.labelled().isEmpty()) {
            if (!block.labels().isEmpty()) {
                diagnostics.error(
                        "Unexpected label",
                        "The block \"" + block.type() + "\" has no label.",
                        block.labels().getFirst().range());
            }
            return Optional.of(body(block.body(), nested.schema(), inner, block.header(), path + ".", Set.of()));
        }
        if (block.labels().size() != 1) {
            diagnostics.error(
                    "Wrong number of labels",
                    "The block \"" + block.type() + "\" has one label: "
                            + words(nested.labelled().names()) + ".",
                    block.header());
            return Optional.empty();
        }
        return labelled(block, nested, inner, path);
    }

    private Optional<Entries> labelled(Block block, Nested nested, String inner, String path) {
        String label = block.labels().getFirst().text();
        Optional<Schema> schema = nested.labelled().schema(label);
        if (schema.isEmpty()) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown " + block.type(),
                    "There is no " + block.type() + " \"" + label + "\"; known are "
                            + words(nested.labelled().names()) + ".",
                    block.labels().getFirst().range());
            diagnostics.add(NameSuggester.hint(label, nested.labelled().names())
                    .map(diagnostic::withHint)
                    .orElse(diagnostic));
            return Optional.empty();
        }
        TreeMap<String, Value> one = new TreeMap<>();
        one.put(label, body(block.body(), schema.get(), inner, block.header(), path + "." + label + ".", Set.of()));
        return Optional.of(new Entries(one));
    }

    private static boolean labelled(Schema schema, String name) {
        return schema.block(name).map(block -> !block.labelled().isEmpty()).orElse(false);
    }

    private static String words(Set<String> words) {
        return words.stream()
                .map(word -> "\"" + word + "\"")
                .reduce((left, right) -> left + ", " + right)
                .orElse("none");
    }

    private static Set<String> names(Schema schema) {
        TreeSet<String> names = new TreeSet<>();
        schema.attributes().forEach(attribute -> names.add(attribute.name()));
        schema.aliases().forEach(alias -> names.add(alias.name()));
        schema.blocks().forEach(block -> names.add(block.name()));
        return names;
    }
}
