package io.skep.swarm.stack.compose.yaml;

import io.skep.plans.text.SourceRange;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * An immutable node of a Compose file with its source location. Mapping keys keep their order, and YAML merge keys are
 * already resolved.
 */
public sealed interface YamlNode {

    /** Returns the source location of the value. */
    SourceRange range();

    /** Returns how the value is merged with the value from earlier files. */
    MergeTag mergeTag();

    /** The merge behavior that a Compose tag selects. */
    enum MergeTag {
        /** No tag: the key's merge rule applies. */
        NONE,
        /** {@code !reset}: the value from earlier files is removed. */
        RESET,
        /** {@code !override}: the value replaces that of earlier files. */
        OVERRIDE
    }

    /** The kinds of a scalar, as Docker's YAML parser resolves them. */
    enum ScalarKind {
        TEXT,
        NUMBER,
        TIMESTAMP,
        BOOLEAN,
        NULL
    }

    /** A YAML mapping. */
    record Mapping(SequencedMap<String, Entry> entries, SourceRange range, MergeTag mergeTag) implements YamlNode {
        public Mapping {
            entries = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(entries));
        }

        public Mapping(Map<String, Entry> entries, SourceRange range) {
            this(new LinkedHashMap<>(entries), range, MergeTag.NONE);
        }

        /** Returns the value of a key, or empty if the key is absent or null. */
        public Optional<YamlNode> get(String key) {
            return Optional.ofNullable(entries.get(key)).map(Entry::value).filter(value -> !isNull(value));
        }

        /** Returns the value of a key if it is a mapping. */
        public Optional<Mapping> nested(String key) {
            return get(key).filter(Mapping.class::isInstance).map(Mapping.class::cast);
        }

        /** Returns the mapping under a key, or an empty mapping if there is none. */
        public Mapping mapping(String key) {
            return get(key).orElse(null) instanceof Mapping nested ? nested : new Mapping(Map.of(), range);
        }

        /** Returns the text of the scalar under a key. */
        public Optional<String> text(String key) {
            return get(key).flatMap(YamlNode::text);
        }

        /** Returns whether a key has a value other than null. */
        public boolean has(String key) {
            return get(key).isPresent();
        }

        /** Returns the items under a key. A single value counts as a list of one. */
        public List<YamlNode> items(String key) {
            return get(key).map(YamlNode::items).orElse(List.of());
        }

        /** Returns the strings under a key. A scalar counts as a list of one. */
        public List<String> texts(String key) {
            return get(key).map(YamlNode::texts).orElse(List.of());
        }

        /** Returns the location of a key, or that of the mapping if the key is absent. */
        public SourceRange keyRange(String key) {
            Entry entry = entries.get(key);
            return entry == null ? range : entry.keyRange();
        }

        /** Returns a copy with the entry added or replaced. */
        public Mapping with(String key, Entry entry) {
            SequencedMap<String, Entry> copy = new LinkedHashMap<>(entries);
            copy.put(key, entry);
            return new Mapping(copy, range, mergeTag);
        }

        /** Returns a copy with a new value for an existing key. */
        public Mapping with(String key, YamlNode value) {
            return with(key, new Entry(keyRange(key), value));
        }

        /** Returns a copy in which a function of each key and its value gives the new value. */
        public Mapping mapValues(BiFunction<String, YamlNode, YamlNode> change) {
            SequencedMap<String, Entry> changed = new LinkedHashMap<>();
            entries.forEach((key, entry) ->
                    changed.put(key, new Entry(entry.keyRange(), change.apply(key, entry.value()))));
            return new Mapping(changed, range, mergeTag);
        }

        /** Returns a copy without the key. */
        public Mapping without(String key) {
            SequencedMap<String, Entry> copy = new LinkedHashMap<>(entries);
            copy.remove(key);
            return new Mapping(copy, range, mergeTag);
        }
    }

    /**
     * The value of a mapping entry.
     *
     * @param keyRange the location of the key
     */
    record Entry(SourceRange keyRange, YamlNode value) {}

    /** A YAML sequence. */
    record Items(List<YamlNode> items, SourceRange range, MergeTag mergeTag) implements YamlNode {
        public Items {
            items = List.copyOf(items);
        }

        public Items(List<YamlNode> items, SourceRange range) {
            this(items, range, MergeTag.NONE);
        }

        /** Returns this list with each item changed. */
        public Items mapItems(UnaryOperator<YamlNode> change) {
            return new Items(items.stream().map(change).toList(), range, mergeTag);
        }
    }

    /** A YAML scalar. Its text is as written, with quotes and escapes resolved. */
    record Scalar(String text, ScalarKind kind, SourceRange range, MergeTag mergeTag) implements YamlNode {
        public Scalar(String text, ScalarKind kind, SourceRange range) {
            this(text, kind, range, MergeTag.NONE);
        }

        public Scalar withText(String other) {
            return new Scalar(other, kind, range, mergeTag);
        }
    }

    /** Creates a string scalar at a location. */
    static Scalar stringScalar(String text, SourceRange range) {
        return new Scalar(text, ScalarKind.TEXT, range);
    }

    /** Returns whether a value is YAML's null. */
    static boolean isNull(YamlNode value) {
        return value instanceof Scalar scalar && scalar.kind() == ScalarKind.NULL;
    }

    /** Returns the text of a scalar, or empty for null, a mapping or a sequence. */
    static Optional<String> text(YamlNode value) {
        return value instanceof Scalar scalar && scalar.kind() != ScalarKind.NULL
                ? Optional.of(scalar.text())
                : Optional.empty();
    }

    /** Returns the items of a sequence. A single value is treated as a list of one, as many Compose keys allow. */
    static List<YamlNode> items(YamlNode value) {
        return value instanceof Items list ? list.items() : isNull(value) ? List.of() : List.of(value);
    }

    /** Returns the strings of a sequence, or a scalar as a list of one. */
    static List<String> texts(YamlNode value) {
        return items(value).stream().flatMap(item -> text(item).stream()).toList();
    }

    /**
     * Returns an entry in Compose's long syntax. The short syntax is the value of one of its keys, so
     * {@code db_password} among a service's secrets means {@code source: db_password}.
     */
    static Mapping longSyntax(YamlNode value, String key) {
        return value instanceof Mapping mapping
                ? mapping
                : new Mapping(Map.of(key, new Entry(value.range(), value)), value.range());
    }
}
