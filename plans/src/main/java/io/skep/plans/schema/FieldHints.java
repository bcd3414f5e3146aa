package io.skep.plans.schema;

import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.schema.OtherToolsWords.Sentences;
import io.skep.plans.schema.OtherToolsWords.Synonyms;
import io.skep.plans.text.value.NameSuggester;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Suggests what to write in place of an unknown field name in a block. In this order, it tries:
 *
 * <ol>
 *   <li>skep's word for another tool's word, such as {@code env} for {@code environment}
 *   <li>a nested or an enclosing block that has the field
 *   <li>a similar spelling
 *   <li>another type of block that has the field
 * </ol>
 *
 * <p>If none fits, it lists the block's fields.
 */
public final class FieldHints {
    private static final String TOP_LEVEL = "topology";
    /**
     * The driver whose fields are searched if the block names none. Loading the schemas of all drivers would be slow.
     */
    private static final String USUAL_LABEL = "generic";

    private static final int MAX_LISTED_NAMES = 16;

    private final String path;
    private final Schema schema;
    private final Body body;
    private final Optional<FieldHints> parent;
    private final Supplier<SortedMap<String, Schema>> blockTypes;

    /**
     * A field that the search has found. {@code depth} counts the nested blocks around it, and {@code form} shows how
     * to write it.
     */
    private record Found(int depth, String path, String form) {}

    private FieldHints(
            String path,
            Schema schema,
            Body body,
            Optional<FieldHints> parent,
            Supplier<SortedMap<String, Schema>> blockTypes) {
        this.path = path;
        this.schema = schema;
        this.body = body;
        this.parent = parent;
        this.blockTypes = blockTypes;
    }

    /** Returns the hints for a top-level block. The schemas of all block types are asked for only if a name is unknown. */
    public static FieldHints forBlock(
            String type, Schema schema, Body body, Supplier<SortedMap<String, Schema>> blockTypes) {
        return new FieldHints(type, schema, body, Optional.empty(), blockTypes);
    }

    /** Returns the hints for a body that is no block of a topology. */
    static FieldHints forBody(Schema schema, Body body) {
        return forBlock("", schema, body, TreeMap::new);
    }

    /** Returns a hint for an unknown name at the top level of a topology. */
    public static Optional<String> atTopLevel(
            String name, Body body, Collection<String> validNames, SortedMap<String, Schema> blockTypes) {
        FieldHints hints = forBlock(TOP_LEVEL, Schema.EMPTY, body, () -> blockTypes);
        return sentences(TOP_LEVEL, name)
                .or(() -> hints.inOtherBlockType(name))
                .or(() -> NameSuggester.hint(name, validNames));
    }

    /** Returns the answer to another tool's word in a block, such as {@code variable}, if there is one. */
    public static Optional<String> sentences(String blockPath, String name) {
        return OtherToolsWords.find(blockPath, name)
                .flatMap(answer -> answer instanceof Sentences(String text) ? Optional.of(text) : Optional.empty());
    }

    /** Returns the answer to another tool's word, whichever block it would be in. */
    public static Optional<String> forWord(String name) {
        return Stream.of("service", TOP_LEVEL, "host", OtherToolsWords.ANY_BLOCK)
                .flatMap(blockPath -> sentences(blockPath, name)
                        .or(() -> synonyms(blockPath, name).stream()
                                .findFirst()
                                .map(own -> "Did you mean \"" + own + "\"?"))
                        .stream())
                .findFirst();
    }

    FieldHints inside(String nestedPath, Schema nestedSchema, Body nestedBody) {
        return new FieldHints(path + "." + nestedPath, nestedSchema, nestedBody, Optional.of(this), blockTypes);
    }

    /** Returns the hint for a name that is neither an attribute nor a block here. */
    String forUnknown(String name, Set<String> reservedNames) {
        String plain = OtherToolsWords.snakeCase(name);
        List<String> meanings = Stream.of(
                        synonyms(path, name), List.of(plain), synonyms(OtherToolsWords.ANY_BLOCK, name))
                .flatMap(List::stream)
                .toList();
        SortedSet<String> names = names();
        names.addAll(reservedNames);
        return sentences(path, name)
                .or(() -> findFirstField(meanings, 0).map(FieldHints::rename))
                .or(() -> findFirstField(meanings, Integer.MAX_VALUE).map(found -> "Write `" + found.form() + "`."))
                .or(() -> inEnclosingBlock(name))
                .or(() -> NameSuggester.hint(name, names))
                .or(() -> sentences(OtherToolsWords.ANY_BLOCK, name))
                .or(() -> inOtherBlockType(plain))
                .orElseGet(this::listFields);
    }

    /** Returns the hint for a block that is written as an attribute. */
    String forBlockAsAttribute(Nested block) {
        return sentences(path, block.name())
                .orElseGet(() -> "Write " + block.name() + " { ... } without the equals sign, as in `" + form(block)
                        + "`." + (block.repeated() ? " Repeat the block for each one." : ""));
    }

    /** Returns the hint for an attribute that is written as a block. */
    static String forAttributeAsBlock(Attribute attribute) {
        return attribute.type() instanceof Type.MapOf || attribute.type() instanceof Type.Anything
                ? "Write " + attribute.name() + " = { ... } with an equals sign."
                : "Write `" + FieldForms.of(attribute) + "`.";
    }

    /** Returns a nested block with sample values. */
    String form(Nested block) {
        String label = label(block);
        // The generic driver requires nothing, because an SSH configuration can give the address.
        return FieldForms.schemaOf(block, label).attribute("address").isPresent() && label.equals(USUAL_LABEL)
                ? FieldForms.around(block, label, "address = \"203.0.113.10\"")
                : FieldForms.of(block, label);
    }

    private static String rename(Found found) {
        return "Did you mean \"" + found.path() + "\"? Write `" + found.form() + "`.";
    }

    private static List<String> synonyms(String blockPath, String name) {
        return OtherToolsWords.find(blockPath, name)
                .map(answer -> answer instanceof Synonyms(List<String> names) ? names : List.<String>of())
                .orElse(List.of());
    }

    /** Returns the least deeply nested field with the first of these names that has any. */
    private Optional<Found> findFirstField(List<String> names, int maxDepth) {
        for (String name : names) {
            Optional<Found> nearest = search(schema, name)
                    .filter(found -> found.depth() <= maxDepth)
                    .min(Comparator.comparingInt(Found::depth));
            if (nearest.isPresent()) {
                return nearest;
            }
        }
        return Optional.empty();
    }

    private Optional<String> inEnclosingBlock(String name) {
        return parent.flatMap(outer -> outer.findFirstField(List.of(OtherToolsWords.snakeCase(name)), 1)
                .map(found -> "Move it out of this block, into " + outer.path + ": `" + found.form() + "`.")
                .or(() -> outer.inEnclosingBlock(name)));
    }

    private Optional<String> inOtherBlockType(String name) {
        SortedMap<String, Schema> types = blockTypes.get();
        if (types.containsKey(name)) {
            return Optional.of(name + " is a block of its own. Write it at the top level, outside any other block. "
                    + explain(name));
        }
        List<Found> places = types.entrySet().stream()
                .flatMap(type -> inBlockType(type, name))
                .sorted(Comparator.comparingInt(Found::depth))
                .toList();
        if (places.isEmpty() || places.size() > 3) {
            return Optional.empty();
        }
        return Optional.of(places.stream()
                .map(found -> found.path() + " block: `" + found.form() + "`")
                .collect(Collectors.joining(", or in the ", "It belongs in the ", ".")));
    }

    private Stream<Found> inBlockType(Map.Entry<String, Schema> type, String name) {
        return search(type.getValue(), name)
                .filter(found -> found.depth() <= 1)
                .limit(1)
                .map(found -> new Found(found.depth(), type.getKey(), found.form()));
    }

    /** Returns every attribute and block of this name in a schema, at any depth. */
    private Stream<Found> search(Schema within, String name) {
        List<Found> matches = new ArrayList<>();
        within.attribute(name).ifPresent(attribute -> matches.add(new Found(0, name, FieldForms.of(attribute))));
        within.block(name).ifPresent(block -> matches.add(new Found(0, name, form(block))));
        for (Nested block : within.blocks()) {
            String label = label(block);
            for (Found inner : search(FieldForms.schemaOf(block, label), name).toList()) {
                matches.add(new Found(inner.depth() + 1, name, FieldForms.around(block, label, inner.form())));
            }
        }
        return matches.stream();
    }

    /** Returns the label to use in a sample of a nested block: the user's own, or else the usual one, or else any. */
    private String label(Nested block) {
        Set<String> valid = block.labelled().names();
        List<String> candidates = new ArrayList<>();
        for (Block written : body.blocks(block.name())) {
            written.labels().forEach(label -> candidates.add(label.text()));
        }
        candidates.add(USUAL_LABEL);
        candidates.addAll(valid);
        return candidates.stream().filter(valid::contains).findFirst().orElse("");
    }

    private String listFields() {
        SortedSet<String> names = new TreeSet<>();
        schema.attributes().forEach(attribute -> names.add(attribute.name()));
        schema.blocks().forEach(block -> names.add(block.name()));
        if (names.size() > MAX_LISTED_NAMES && !path.isEmpty()) {
            return explain(path);
        }
        return names.isEmpty() ? "Remove it." : "Its fields are " + String.join(", ", names) + ".";
    }

    private static String explain(String blockPath) {
        return "To list its fields, run `skep explain " + blockPath + "`.";
    }

    private SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        schema.attributes().forEach(attribute -> names.add(attribute.name()));
        schema.aliases().forEach(alias -> names.add(alias.name()));
        schema.blocks().forEach(block -> names.add(block.name()));
        return names;
    }
}
