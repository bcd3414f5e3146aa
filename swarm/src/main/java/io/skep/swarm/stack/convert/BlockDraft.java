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

    private static final String NOT_SUPPORTED = "skep does not support this setting yet.";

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
        Optional<Attribute> attribute = schema.attribute(name);
        if (attribute.isEmpty()) {
            stack.unsupportedKeys().report(path + "." + key, NOT_SUPPORTED, keyLocation);
        } else {
            AttributeConversion.convert(
                            stack.variables().unknowns().restore(value),
                            attribute.get().type(),
                            path + "." + key,
                            keyLocation,
                            stack.diagnostics())
                    .ifPresent(converted -> values.put(name, converted));
        }
        return this;
    }

    /** Adds entries to a map attribute. */
    BlockDraft add(String name, Entries additions, String key, SourceRange keyLocation) {
        Entries existing = values.get(name) instanceof Entries entries ? entries : Entries.NONE;
        return put(name, existing.overlaidWith(additions), key, keyLocation);
    }

    /** Returns whether the schema has the attribute. */
    boolean supports(String name) {
        return schema.attribute(name).isPresent();
    }

    /**
     * Starts a nested block, or returns the existing one if the block is not repeatable. If the schema has no such
     * block, reports the key as unsupported and returns empty.
     */
    Optional<BlockDraft> block(String name, String key, SourceRange keyLocation) {
        Optional<Nested> nested = schema.block(name);
        if (nested.isEmpty()) {
            stack.unsupportedKeys().report(path + "." + key, NOT_SUPPORTED, keyLocation);
            return Optional.empty();
        }
        List<BlockDraft> drafts = blocks.computeIfAbsent(name, _ -> new ArrayList<>());
        if (!nested.get().repeated() && !drafts.isEmpty()) {
            return Optional.of(drafts.getFirst());
        }
        BlockDraft draft = new BlockDraft(nested.get().schema(), path + "." + key, keyLocation, stack);
        drafts.add(draft);
        return Optional.of(draft);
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
