package io.skep.swarm.stack.convert;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds a topology block from the keys of a Compose file. Values are converted by the block's schema as if they were
 * written in the topology, but diagnostics point into the Compose file.
 */
final class BlockDraft {

    private final Schema schema;
    private final String path;
    private final SourceRange location;
    private final StackModel stack;
    private final Map<String, Value> values = new TreeMap<>();
    private final Map<String, List<BlockDraft>> blocks = new TreeMap<>();

    /**
     * Creates an empty draft.
     *
     * @param path the Compose path to show in messages, such as {@code services.web}
     * @param location the source location of that path
     */
    BlockDraft(Schema schema, String path, SourceRange location, StackModel stack) {
        this.schema = schema;
        this.path = path;
        this.location = location;
        this.stack = stack;
    }

    /**
     * Sets an attribute to the value of a Compose key.
     *
     * @param name the attribute's name in the block
     * @param key the Compose key for messages, relative to this draft's path
     */
    BlockDraft put(String name, Value value, String key, SourceRange keyLocation) {
        // Interpolation left text marks in place of unknown and sensitive variables. Turn them back into such values.
        Value restored = stack.variables().unknowns().restore(value);
        Type type = schema.attribute(name).orElseThrow().type();
        AttributeConversion.convert(restored, type, path + "." + key, keyLocation, stack.diagnostics())
                .ifPresent(converted -> values.put(name, converted));
        return this;
    }

    /** Sets an attribute to the value of a Compose key of the same name. */
    BlockDraft put(String name, Value value, SourceRange keyLocation) {
        return put(name, value, name, keyLocation);
    }

    /** Copies scalar keys of a mapping to the attributes with the same names. */
    BlockDraft copy(Mapping source, String... keys) {
        for (String key : keys) {
            copyAs(key, source, key);
        }
        return this;
    }

    /** Copies a scalar key to an attribute. Does nothing if the key is absent. */
    BlockDraft copyAs(String name, Mapping source, String key) {
        return copyAs(name, source, key, key);
    }

    /** Copies a scalar key that messages name by a longer path, such as {@code deploy.replicas}. */
    BlockDraft copyAs(String name, Mapping source, String key, String keyPath) {
        source.text(key).ifPresent(text -> put(name, Values.text(text), keyPath, source.keyRange(key)));
        return this;
    }

    /** Copies a key that holds name-value pairs to a map attribute. Does nothing if the key is absent. */
    BlockDraft copyMapAs(String name, Mapping source, String key, String keyPath) {
        return source.has(key)
                ? put(name, Values.textEntries(ComposeMerger.strings(source, key)), keyPath, source.keyRange(key))
                : this;
    }

    /** Adds entries to a map attribute. */
    BlockDraft add(String name, Entries additions, String key, SourceRange keyLocation) {
        Entries existing = values.get(name) instanceof Entries entries ? entries : Entries.NONE;
        return put(name, existing.overlaidWith(additions), key, keyLocation);
    }

    /** Starts a nested block, or returns the existing one if the block is not repeatable. */
    BlockDraft block(String name, String key, SourceRange keyLocation) {
        Nested nested = schema.block(name).orElseThrow();
        List<BlockDraft> drafts = blocks.computeIfAbsent(name, _ -> new ArrayList<>());
        if (nested.repeated() || drafts.isEmpty()) {
            drafts.add(new BlockDraft(nested.schema(), path + "." + key, keyLocation, stack));
        }
        return drafts.getLast();
    }

    /** Returns the nested block for a Compose key of the same name. */
    BlockDraft block(String name, SourceRange keyLocation) {
        return block(name, name, keyLocation);
    }

    /** Returns whether any nested block of this type has the attribute set to the value. */
    boolean hasBlockWith(String block, String name, Value value) {
        return blocks.getOrDefault(block, List.of()).stream().anyMatch(draft -> value.equals(draft.values.get(name)));
    }

    /** Returns the block's values with defaults applied, and reports missing required attributes. */
    Entries build() {
        TreeMap<String, Value> result = new TreeMap<>(values);
        for (Attribute attribute : schema.attributes()) {
            if (attribute.required() && !result.containsKey(attribute.name())) {
                stack.diagnostics()
                        .error(
                                "Missing key",
                                "\"" + path + "\" is missing a required setting: " + attribute.description(),
                                location);
            }
            if (!(attribute.defaultValue() instanceof Value.Nothing)) {
                result.putIfAbsent(attribute.name(), attribute.defaultValue());
            }
        }
        for (Nested nested : schema.blocks()) {
            List<Value> nestedValues = blocks.getOrDefault(nested.name(), List.of()).stream()
                    .<Value>map(BlockDraft::build)
                    .toList();
            if (nested.repeated()) {
                result.put(nested.name(), new Items(nestedValues));
            } else if (!nestedValues.isEmpty()) {
                result.put(nested.name(), nestedValues.getFirst());
            }
        }
        return new Entries(result);
    }
}
