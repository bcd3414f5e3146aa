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
            if (attributes.stream().noneMatch(each -> each.name().equals(alias.attribute()))) {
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
    public Schema withAttributes(List<Attribute> more) {
        List<Attribute> all = new ArrayList<>(attributes);
        all.addAll(more);
        return new Schema(all, blocks, aliases);
    }

    /** Returns a copy with an additional nested block. */
    public Schema withBlock(String name, boolean required, boolean repeated, Schema inner) {
        return with(new Nested(name, required, repeated, Labels.NONE, inner));
    }

    /** Returns a copy with an additional labeled block, in which each label has its own schema. */
    public Schema withLabelledBlock(String name, boolean required, Labels labelled) {
        return with(new Nested(name, required, false, labelled, EMPTY));
    }

    /** Returns the attribute with the given name. */
    public Optional<Attribute> attribute(String name) {
        for (Attribute each : attributes) {
            if (each.name().equals(name)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Returns the nested block with the given name. */
    public Optional<Nested> block(String name) {
        for (Nested each : blocks) {
            if (each.name().equals(name)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a copy with the given attribute aliases. Each line of the table holds the name without the prefix, the
     * attribute, and an optional unit for bare numbers.
     */
    public Schema withAliases(String prefix, String table) {
        return new Schema(attributes, blocks, Alias.table(prefix, table));
    }

    /** Returns the alias with the given name, in which underscores may replace dashes. */
    Optional<Alias> alias(String name) {
        for (Alias each : aliases) {
            if (each.name().equals(name.replace('_', '-'))) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    private Schema with(Nested nested) {
        List<Nested> more = new ArrayList<>(blocks);
        more.add(nested);
        return new Schema(attributes, more, aliases);
    }
}
