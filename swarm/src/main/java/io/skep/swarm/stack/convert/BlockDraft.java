package io.skep.swarm.stack.convert;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds a topology block from the keys of a Compose file. Values are converted by the block's schema as if they were
 * written in the topology, but diagnostics point into the Compose file. Settings that the schema does not have are
 * reported as unsupported.
 */
final class BlockDraft {

    private static final String NO_WORD = "skep does not support this setting yet.";

    private final Schema schema;
    private final String path;
    private final SourceRange place;
    private final UnsupportedKeys leftOut;
    private final Map<String, Value> values = new TreeMap<>();
    private final Map<String, List<BlockDraft>> blocks = new TreeMap<>();

    /**
     * Creates an empty draft.
     *
     * @param path the Compose path to show in messages, such as {@code services.web}
     * @param place the source location of that path
     */
    BlockDraft(Schema schema, String path, SourceRange place, UnsupportedKeys leftOut) {
        this.schema = schema;
        this.path = path;
        this.place = place;
        this.leftOut = leftOut;
    }

    /** Sets an attribute to the value of a Compose key. */
    BlockDraft put(String name, Value value, String key, SourceRange written) {
        Optional<Attribute> attribute = schema.attribute(name);
        if (attribute.isEmpty()) {
            leftOut.tell(path + "." + key, NO_WORD, written);
        } else {
            AttributeConversion.convert(value, attribute.get().type(), path + "." + key, written, leftOut.problems())
                    .ifPresent(converted -> values.put(name, converted));
        }
        return this;
    }

    /** Adds entries to a map attribute. */
    BlockDraft add(String name, Entries more, String key, SourceRange written) {
        Entries before = values.get(name) instanceof Entries entries ? entries : Entries.NONE;
        return put(name, before.overlaidWith(more), key, written);
    }

    /** Returns whether the schema has the attribute. */
    boolean knows(String name) {
        return schema.attribute(name).isPresent();
    }

    /**
     * Starts a nested block, or returns the existing one if the block is not repeatable. If the schema has no such
     * block, reports the key as unsupported and returns empty.
     */
    Optional<BlockDraft> block(String name, String key, SourceRange written) {
        Optional<Nested> nested = schema.block(name);
        if (nested.isEmpty()) {
            leftOut.tell(path + "." + key, NO_WORD, written);
            return Optional.empty();
        }
        List<BlockDraft> begun = blocks.computeIfAbsent(name, _ -> new ArrayList<>());
        if (!nested.get().repeated() && !begun.isEmpty()) {
            return Optional.of(begun.getFirst());
        }
        BlockDraft inner = new BlockDraft(nested.get().schema(), path + "." + key, written, leftOut);
        begun.add(inner);
        return Optional.of(inner);
    }

    /** Returns whether an attribute or nested block with this name is set. */
    boolean has(String name) {
        return values.containsKey(name) || blocks.containsKey(name);
    }

    /** Returns whether any nested block of this type has the attribute set to the value. */
    boolean holds(String block, String name, Value value) {
        return blocks.getOrDefault(block, List.of()).stream().anyMatch(each -> value.equals(each.values.get(name)));
    }

    /** Returns the block's values with defaults applied, and reports missing required attributes. */
    Entries entries() {
        TreeMap<String, Value> all = new TreeMap<>(values);
        for (Attribute attribute : schema.attributes()) {
            if (attribute.required() && !all.containsKey(attribute.name())) {
                leftOut.problems().error("Missing key", "\"" + path + "\" is missing a required setting: " + attribute.meaning(), place);
            }
            if (!(attribute.otherwise() instanceof Value.Nothing)) {
                all.putIfAbsent(attribute.name(), attribute.otherwise());
            }
        }
        for (Nested nested : schema.blocks()) {
            List<Value> inner = blocks.getOrDefault(nested.name(), List.of()).stream()
                    .<Value>map(BlockDraft::entries)
                    .toList();
            if (nested.repeated()) {
                all.put(nested.name(), new Items(inner));
            } else if (!inner.isEmpty()) {
                all.put(nested.name(), inner.getFirst());
            }
        }
        return new Entries(all);
    }
}
