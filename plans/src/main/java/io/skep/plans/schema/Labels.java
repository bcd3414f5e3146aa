package io.skep.plans.schema;

import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The labels that a block accepts, each with its own schema. A schema is loaded only when a block uses its label,
 * because loading can be slow.
 */
public record Labels(SortedSet<String> names, Function<String, Schema> schemas) {

    /** The empty set of labels, for a block that takes no label. */
    public static final Labels NONE = of(new TreeMap<>());

    /** Creates labels from schemas that are already loaded. */
    public static Labels of(SortedMap<String, Schema> schemas) {
        return new Labels(new TreeSet<>(schemas.keySet()), name -> schemas.getOrDefault(name, Schema.EMPTY));
    }

    /** Returns whether the block takes no label. */
    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns the schema for a label, or empty if the label is not allowed. */
    public Optional<Schema> schema(String label) {
        return names.contains(label) ? Optional.of(schemas.apply(label)) : Optional.empty();
    }
}
