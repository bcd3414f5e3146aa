package io.skep.plans.schema;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.text.SourceRange;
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
        return decode(
                body,
                schema,
                new Place(title, header, FieldHints.forBody(schema, body)),
                reservedNames,
                evaluator,
                diagnostics);
    }

    /**
     * Decodes a body like the other {@code decode} method, but takes the hints for error messages from {@code place}. A
     * topology uses this so that its hints can refer to other block types.
     */
    public static DecodedBody decode(
            Body body,
            Schema schema,
            Place place,
            Set<String> reservedNames,
            Function<Expression, Optional<Value>> evaluator,
            Diagnostics diagnostics) {
        SchemaDecoder decoder = new SchemaDecoder(evaluator, diagnostics);
        Entries values = decoder.decodeBody(body, schema, place, /* prefix= */ "", reservedNames);
        return new DecodedBody(values, decoder.locations);
    }

    private Entries decodeBody(Body body, Schema schema, Place place, String prefix, Set<String> reservedNames) {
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
                reportUnknownAttribute(attribute, schema, place, reservedNames);
            } else {
                rejectDuplicateAlias(attribute, definition.get(), usedNames);
                locations.put(prefix + definition.get().name(), attribute.range());
                decodeAttribute(attribute, definition.get(), alias, prefix, values);
            }
        }
        for (Attribute attribute : schema.attributes()) {
            applyDefaultOrReportMissing(attribute, usedNames.keySet(), place, values);
        }
        reportUnknownBlocks(body, schema, place);
        for (Nested nested : schema.blocks()) {
            decodeNested(body, nested, place, prefix, values);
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
        Optional<Value> value = evaluator.apply(
                new NumberSpelling(definition.name(), diagnostics).preserve(attribute.expression(), definition.type()));
        if (value.isPresent() && Values.revealed(value.get()) instanceof Value.Nothing) {
            if (definition.required()) {
                diagnostics.error("Missing value", "\"" + prefix + definition.name() + "\" must not be null.", range);
            }
            return;
        }
        value.map(raw -> alias.isEmpty() ? raw : alias.get().translate(raw, definition.type()))
                .flatMap(raw -> {
                    new NumberSpelling(prefix + definition.name(), diagnostics)
                            .checkUnit(raw, definition.type(), range);
                    return AttributeConversion.convert(
                            raw, definition.type(), prefix + definition.name(), range, diagnostics);
                })
                .ifPresent(converted -> values.put(definition.name(), converted));
    }

    private void applyDefaultOrReportMissing(
            Attribute attribute, Set<String> setNames, Place place, Map<String, Value> values) {
        if (attribute.required() && !setNames.contains(attribute.name())) {
            diagnostics.error(
                    "Missing attribute",
                    place.title() + " requires the attribute \"" + attribute.name() + "\": " + attribute.description(),
                    place.header());
        }
        boolean isSet = values.containsKey(attribute.name());
        if (!isSet && !(attribute.defaultValue() instanceof Value.Nothing)) {
            values.put(attribute.name(), attribute.defaultValue());
        }
    }

    private void reportUnknownAttribute(
            AttributeSyntax attribute, Schema schema, Place place, Set<String> reservedNames) {
        String name = attribute.name();
        SourceRange range = attribute.nameRange();
        diagnostics.add(schema.block(name)
                .map(block -> Diagnostic.error(
                                "Block written as an attribute",
                                "\"" + name + "\" of " + place.title() + " is a block.",
                                range)
                        .withHint(place.hints().forBlockAsAttribute(block)))
                .orElseGet(() -> Diagnostic.error(
                                "Unknown attribute", place.title() + " has no attribute \"" + name + "\".", range)
                        .withHint(place.hints().forUnknown(name, reservedNames))));
    }

    private void reportUnknownBlocks(Body body, Schema schema, Place place) {
        for (Block block : body.blocks()) {
            String name = block.type();
            if (schema.block(name).isPresent()) {
                continue;
            }
            diagnostics.add(schema.attribute(name)
                    .map(attribute -> Diagnostic.error(
                                    "Attribute written as a block",
                                    "\"" + name + "\" of " + place.title() + " is an attribute.",
                                    block.header())
                            .withHint(FieldHints.forAttributeAsBlock(attribute)))
                    .orElseGet(() -> Diagnostic.error(
                                    "Unknown block",
                                    place.title() + " has no block \"" + name + "\".",
                                    block.typeRange())
                            .withHint(place.hints().forUnknown(name, Set.of()))));
        }
    }

    private void decodeNested(Body body, Nested nested, Place place, String prefix, Map<String, Value> values) {
        List<Block> blocks = body.blocks(nested.name());
        // A labeled block may also be written as an attribute, so that its label can be computed.
        Optional<AttributeSyntax> computed =
                nested.labelled().isEmpty() ? Optional.empty() : body.attribute(nested.name());
        computed.flatMap(evaluator::toBlock).ifPresent(blocks::add);
        if (blocks.isEmpty()) {
            if (nested.required() && computed.isEmpty()) {
                String label = nested.labelled().isEmpty() ? "" : " \"...\"";
                diagnostics.add(Diagnostic.error(
                                "Missing block",
                                place.title() + " requires the block " + nested.name() + label + " { ... }.",
                                place.header())
                        .withHint("Add one, such as `" + place.hints().form(nested) + "`."));
            }
            return;
        }
        if (!nested.repeated()) {
            blocks.subList(1, blocks.size())
                    .forEach(duplicate -> diagnostics.error(
                            "Duplicate block",
                            place.title() + " can have only one \"" + nested.name() + "\" block. The first is at "
                                    + blocks.getFirst().header() + ".",
                            duplicate.header()));
            decodeBlock(blocks.getFirst(), nested, place, prefix + nested.name())
                    .ifPresent(value -> values.put(nested.name(), value));
            return;
        }
        List<Value> items = new ArrayList<>();
        for (Block block : blocks) {
            decodeBlock(block, nested, place, prefix + nested.name() + "[" + items.size() + "]")
                    .ifPresent(items::add);
        }
        values.put(nested.name(), new Items(items));
    }

    private Optional<Entries> decodeBlock(Block block, Nested nested, Place outer, String path) {
        locations.put(path, block.header());
        if (nested.labelled().isEmpty()) {
            if (!block.labels().isEmpty()) {
                diagnostics.error(
                        "Unexpected label",
                        "The block \"" + block.type() + "\" does not take a label.",
                        block.labels().getFirst().range());
            }
            Place place = outer.inside(block, block.type(), nested.schema());
            return Optional.of(decodeBody(block.body(), nested.schema(), place, path + ".", Set.of()));
        }
        if (block.labels().size() != 1) {
            diagnostics.error(
                    "Wrong number of labels",
                    "The block \"" + block.type() + "\" requires exactly one label: "
                            + quoteAll(nested.labelled().names()) + ".",
                    block.header());
            return Optional.empty();
        }
        return decodeLabeledBlock(block, nested, outer, path);
    }

    private Optional<Entries> decodeLabeledBlock(Block block, Nested nested, Place outer, String path) {
        String label = block.labels().getFirst().text();
        Optional<Schema> schema = nested.labelled().schema(label);
        if (schema.isEmpty()) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown " + block.type(),
                    "There is no " + block.type() + " \"" + label + "\". Available: "
                            + quoteAll(nested.labelled().names()) + ".",
                    block.labels().getFirst().range());
            diagnostics.add(FieldHints.sentences(block.type(), label)
                    .map(diagnostic::withHint)
                    .orElseGet(
                            () -> diagnostic.suggesting(label, nested.labelled().names())));
            return Optional.empty();
        }
        TreeMap<String, Value> byLabel = new TreeMap<>();
        Place place = outer.inside(block, block.type() + "." + label, schema.get());
        byLabel.put(label, decodeBody(block.body(), schema.get(), place, path + "." + label + ".", Set.of()));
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

    /**
     * The block that is being decoded, for messages.
     *
     * @param title its name, such as {@code host "web"}
     */
    public record Place(String title, SourceRange header, FieldHints hints) {
        private Place inside(Block block, String path, Schema schema) {
            return new Place(block.title() + " of " + title, block.header(), hints.inside(path, schema, block.body()));
        }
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
