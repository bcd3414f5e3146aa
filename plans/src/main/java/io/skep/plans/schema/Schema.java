package io.skep.plans.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The attributes and nested blocks that a block accepts, or the attributes of a resource's spec. Immutable. */
public record Schema(List<Attribute> attributes, List<Nested> blocks, List<Alias> aliases) {

    /** A schema that accepts no attributes or blocks. */
    public static final Schema EMPTY = new Schema(List.of(), List.of());

    public Schema {
        attributes = List.copyOf(attributes);
        blocks = List.copyOf(blocks);
        aliases = List.copyOf(aliases);
        for (Alias alias : aliases) {
            if (attributes.stream().noneMatch(candidate -> candidate.name().equals(alias.attribute()))) {
                throw new IllegalArgumentException(alias + " refers to an unknown attribute");
            }
        }
    }

    /** Creates a schema without aliases. */
    public Schema(List<Attribute> attributes, List<Nested> blocks) {
        this(attributes, blocks, List.of());
    }

    /** Creates a schema that has only attributes. */
    public static Schema of(Attribute... attributes) {
        return new Schema(List.of(attributes), List.of());
    }

    /** Returns a copy with additional attributes. */
    public Schema withAttributes(List<Attribute> additional) {
        List<Attribute> all = new ArrayList<>(attributes);
        all.addAll(additional);
        return new Schema(all, blocks, aliases);
    }

    /** Returns a copy in which the values of all attributes are needed at the given time. */
    public Schema needed(Attribute.Need when) {
        return new Schema(
                attributes.stream().map(attribute -> attribute.needed(when)).toList(), blocks, aliases);
    }

    /** Returns a copy with an additional nested block. */
    public Schema withBlock(String name, boolean required, boolean repeated, Schema blockSchema) {
        return withNested(new Nested(name, required, repeated, Labels.NONE, blockSchema));
    }

    /** Returns a copy with an additional labeled block, in which each label has its own schema. */
    public Schema withLabelledBlock(String name, boolean required, Labels labelled) {
        return withNested(new Nested(name, required, /* repeated= */ false, labelled, EMPTY));
    }

    /** Returns the attribute with the given name. */
    public Optional<Attribute> attribute(String name) {
        for (Attribute candidate : attributes) {
            if (candidate.name().equals(name)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    /** Returns the nested block with the given name. */
    public Optional<Nested> block(String name) {
        for (Nested candidate : blocks) {
            if (candidate.name().equals(name)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a copy with the given attribute aliases.
     *
     * @param prefix the text that every alias starts with
     * @param table one line for each alias: its name without the prefix, the attribute that it
     *     stands for, and optionally the unit of a bare number
     */
    public Schema withAliases(String prefix, String table) {
        return new Schema(attributes, blocks, Alias.parseTable(prefix, table));
    }

    /** Returns the alias with the given name, in which underscores may replace dashes. */
    Optional<Alias> alias(String name) {
        for (Alias candidate : aliases) {
            if (candidate.name().equals(name.replace('_', '-'))) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    private Schema withNested(Nested nested) {
        List<Nested> allBlocks = new ArrayList<>(blocks);
        allBlocks.add(nested);
        return new Schema(attributes, allBlocks, aliases);
    }
}
