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
import io.skep.plans.text.value.Values;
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
 * Decodes a block body against a schema. It evaluates and converts attributes, fills in defaults, descends into nested
 * blocks, and reports every violation at its source location.
 */
public final class SchemaDecoder {

    private final ComputedBlocks evaluator;
    private final Diagnostics diagnostics;
    private final SortedMap<String, SourceRange> locations = new TreeMap<>();

    private SchemaDecoder(Function<Expression, Optional<Value>> evaluator, Diagnostics diagnostics) {
        this.evaluator = new ComputedBlocks(evaluator, diagnostics);
        this.diagnostics = diagnostics;
    }

    /**
     * Decodes a body as far as its errors allow. Callers must check the diagnostics before using the result.
     *
     * @param title the name of the block in messages, such as {@code host "web"}
     * @param reservedNames additional attribute names that are allowed and that the caller reads itself
     * @param evaluator evaluates an expression, or reports why it cannot
     */
    public static DecodedBody decode(
            Body body,
            Schema schema,
            String title,
            SourceRange header,
            Set<String> reservedNames,
            Function<Expression, Optional<Value>> evaluator,
            Diagnostics diagnostics) {
        SchemaDecoder decoder = new SchemaDecoder(evaluator, diagnostics);
        Entries values = decoder.decodeBody(body, schema, title, header, "", reservedNames);
        return new DecodedBody(values, decoder.locations);
    }

    private Entries decodeBody(
            Body body, Schema schema, String title, SourceRange header, String prefix, Set<String> reservedNames) {
        TreeMap<String, Value> values = new TreeMap<>();
        Map<String, String> usedNames = new TreeMap<>();
        for (var attribute : body.attributes()) {
            if (reservedNames.contains(attribute.name())) {
                continue;
            }
            Optional<Alias> alias = schema.alias(attribute.name());
            Optional<Attribute> definition =
                    schema.attribute(alias.map(Alias::attribute).orElse(attribute.name()));
            if (definition.isEmpty() && isLabeledBlock(schema, attribute.name())) {
                continue; // a block with a computed label, which decodeNested handles
            }
            if (definition.isEmpty()) {
                reportUnknownAttribute(attribute, schema, title, reservedNames);
            } else {
                rejectDuplicateAlias(attribute, definition.get(), usedNames);
                locations.put(prefix + definition.get().name(), attribute.range());
                decodeAttribute(attribute, definition.get(), alias, prefix, values);
            }
        }
        for (Attribute attribute : schema.attributes()) {
            applyDefaultOrReportMissing(attribute, usedNames.keySet(), title, header, values);
        }
        reportUnknownBlocks(body, schema, title);
        for (Nested nested : schema.blocks()) {
            decodeNested(body, nested, title, header, prefix, values);
        }
        return new Entries(values);
    }

    /** Records the name under which an attribute is set, and rejects a second name for the same attribute. */
    private void rejectDuplicateAlias(AttributeSyntax attribute, Attribute definition, Map<String, String> usedNames) {
        String first = usedNames.putIfAbsent(definition.name(), attribute.name());
        if (first != null && !first.equals(attribute.name())) {
            diagnostics.error(
                    "Duplicate attribute",
                    "\"" + first + "\" and \"" + attribute.name()
                            + "\" are two names for the same attribute. Remove one.",
                    attribute.nameRange());
        }
    }

    private void decodeAttribute(
            AttributeSyntax attribute,
            Attribute definition,
            Optional<Alias> alias,
            String prefix,
            Map<String, Value> values) {
        SourceRange range = attribute.expression().range();
        Optional<Value> value = evaluator.apply(preserveNumberSpelling(attribute.expression(), definition.type()));
        if (value.isPresent() && Values.revealed(value.get()) instanceof Value.Nothing) {
            if (definition.required()) {
                diagnostics.error("Missing value", "\"" + prefix + definition.name() + "\" must not be null.", range);
            }
            return;
        }
        value.map(raw -> alias.isEmpty() ? raw : alias.get().translate(raw, definition.type()))
                .flatMap(raw -> AttributeConversion.convert(
                        raw, definition.type(), prefix + definition.name(), range, diagnostics))
                .ifPresent(converted -> values.put(definition.name(), converted));
    }

    private static Expression preserveNumberSpelling(Expression expression, Type type) {
        return switch (type) {
            case Type.Text _, Type.Reference _ -> BareNumbers.toStringLiteral(expression, _ -> true);
            case Type.OneOf(List<String> choices) -> BareNumbers.toStringLiteral(expression, choices::contains);
            case Type.Form(String pattern, String _) ->
                BareNumbers.toStringLiteral(expression, text -> text.matches(pattern));
            case Type.ListOf(Type element, boolean _) ->
                BareNumbers.rewriteItems(expression, (_, item) -> preserveNumberSpelling(item, element));
            case Type.MapOf(Type element, boolean _) ->
                BareNumbers.rewriteEntries(expression, (_, value) -> preserveNumberSpelling(value, element));
            case Type.Number _, Type.Bool _, Type.Duration _, Type.Size _, Type.Anything _ -> expression;
        };
    }

    private void applyDefaultOrReportMissing(
            Attribute attribute, Set<String> setNames, String title, SourceRange header, Map<String, Value> values) {
        if (attribute.required() && !setNames.contains(attribute.name())) {
            diagnostics.error(
                    "Missing attribute",
                    title + " requires the attribute \"" + attribute.name() + "\": " + attribute.description(),
                    header);
        }
        boolean isSet = values.containsKey(attribute.name());
        if (!isSet && !(attribute.defaultValue() instanceof Value.Nothing)) {
            values.put(attribute.name(), attribute.defaultValue());
        }
    }

    private void reportUnknownAttribute(
            AttributeSyntax attribute, Schema schema, String title, Set<String> reservedNames) {
        String name = attribute.name();
        if (schema.block(name).isPresent()) {
            diagnostics.add(Diagnostic.error(
                            "Block written as an attribute",
                            "\"" + name + "\" of " + title + " is a block.",
                            attribute.nameRange())
                    .withHint("Write " + name + " { ... } without the equals sign."));
            return;
        }
        Set<String> names = allNames(schema);
        names.addAll(reservedNames);
        Diagnostic diagnostic = Diagnostic.error(
                "Unknown attribute", title + " has no attribute \"" + name + "\".", attribute.nameRange());
        diagnostics.add(diagnostic.suggesting(name, names));
    }

    private void reportUnknownBlocks(Body body, Schema schema, String title) {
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
            diagnostics.add(NameSuggester.hint(name, allNames(schema))
                    .map(diagnostic::withHint)
                    .orElse(diagnostic));
        }
    }

    private void decodeNested(
            Body body, Nested nested, String title, SourceRange header, String prefix, Map<String, Value> values) {
        List<Block> blocks = body.blocks(nested.name());
        Optional<AttributeSyntax> computed =
                nested.labelled().isEmpty() ? Optional.empty() : body.attribute(nested.name());
        computed.flatMap(evaluator::toBlock).ifPresent(blocks::add);
        if (blocks.isEmpty()) {
            if (nested.required() && computed.isEmpty()) {
                String label = nested.labelled().isEmpty() ? "" : " \"...\"";
                diagnostics.error(
                        "Missing block", title + " requires the block " + nested.name() + label + " { ... }.", header);
            }
            return;
        }
        if (!nested.repeated()) {
            blocks.subList(1, blocks.size())
                    .forEach(duplicate -> diagnostics.error(
                            "Duplicate block",
                            title + " can have only one \"" + nested.name() + "\" block. The first is at "
                                    + blocks.getFirst().header() + ".",
                            duplicate.header()));
            decodeBlock(blocks.getFirst(), nested, title, prefix + nested.name())
                    .ifPresent(value -> values.put(nested.name(), value));
            return;
        }
        List<Value> items = new ArrayList<>();
        for (Block block : blocks) {
            decodeBlock(block, nested, title, prefix + nested.name() + "[" + items.size() + "]")
                    .ifPresent(items::add);
        }
        values.put(nested.name(), new Items(items));
    }

    private Optional<Entries> decodeBlock(Block block, Nested nested, String title, String path) {
        locations.put(path, block.header());
        String blockTitle = block.title() + " of " + title;
        if (nested.labelled().isEmpty()) {
            if (!block.labels().isEmpty()) {
                diagnostics.error(
                        "Unexpected label",
                        "The block \"" + block.type() + "\" does not take a label.",
                        block.labels().getFirst().range());
            }
            return Optional.of(
                    decodeBody(block.body(), nested.schema(), blockTitle, block.header(), path + ".", Set.of()));
        }
        if (block.labels().size() != 1) {
            diagnostics.error(
                    "Wrong number of labels",
                    "The block \"" + block.type() + "\" requires exactly one label: "
                            + quoteAll(nested.labelled().names()) + ".",
                    block.header());
            return Optional.empty();
        }
        return decodeLabeledBlock(block, nested, blockTitle, path);
    }

    private Optional<Entries> decodeLabeledBlock(Block block, Nested nested, String blockTitle, String path) {
        String label = block.labels().getFirst().text();
        Optional<Schema> schema = nested.labelled().schema(label);
        if (schema.isEmpty()) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown " + block.type(),
                    "There is no " + block.type() + " \"" + label + "\". Available: "
                            + quoteAll(nested.labelled().names()) + ".",
                    block.labels().getFirst().range());
            diagnostics.add(diagnostic.suggesting(label, nested.labelled().names()));
            return Optional.empty();
        }
        TreeMap<String, Value> byLabel = new TreeMap<>();
        byLabel.put(
                label,
                decodeBody(block.body(), schema.get(), blockTitle, block.header(), path + "." + label + ".", Set.of()));
        return Optional.of(new Entries(byLabel));
    }

    private static boolean isLabeledBlock(Schema schema, String name) {
        return schema.block(name).map(block -> !block.labelled().isEmpty()).orElse(false);
    }

    private static String quoteAll(Set<String> labels) {
        return labels.stream()
                .map(label -> "\"" + label + "\"")
                .reduce((left, right) -> left + ", " + right)
                .orElse("none");
    }

    private static Set<String> allNames(Schema schema) {
        TreeSet<String> names = new TreeSet<>();
        schema.attributes().forEach(attribute -> names.add(attribute.name()));
        schema.aliases().forEach(alias -> names.add(alias.name()));
        schema.blocks().forEach(block -> names.add(block.name()));
        return names;
    }

    /**
     * A block body that was validated against its schema.
     *
     * @param values the attributes, with defaults filled in. A nested block is an object, a repeated block a list of
     *     objects, and a labeled block an object with one key.
     * @param locations the locations of the attributes and blocks that the user wrote, by path, such as {@code
     *     driver.lab.memory} or {@code mount[0].source}
     */
    public record DecodedBody(Entries values, SortedMap<String, SourceRange> locations) {}
}
