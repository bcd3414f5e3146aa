package io.skep.plans.hcl.data;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Builds a tree with source positions from a YAML file. This class resolves aliases and limits depth and size. A
 * subclass defines one file format, such as a topology or a Compose file: how its nodes, scalars, tags and merge keys
 * are read.
 *
 * @param <T> the type of a node
 */
public abstract class YamlComposer<T> {

    /** Aborts reading a file. The error has already been added to the diagnostics. */
    public static final class YamlRejectedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private YamlRejectedException() {
            super("reported", null, false, false);
        }
    }

    /** Receives the entries of a mapping. */
    protected interface EntryConsumer<T> {
        void accept(ScalarEvent keyEvent, T key, T value);
    }

    private record Anchored<T>(T node, int size) {}

    private final Iterator<Event> events;
    private final Diagnostics diagnostics;
    private final String format;
    private final int maxDepth;
    private final Map<Anchor, Anchored<T>> anchors = new HashMap<>();
    private SourceRange documentStart;
    private int depth;
    private int size;
    private int aliasedValueCount;

    /**
     * Creates a composer for one file.
     *
     * @param format the name of the file format to use in messages, such as "Compose"
     */
    protected YamlComposer(SourceFile source, Diagnostics diagnostics, String format, int maxDepth) {
        this.events = YamlInput.events(source.name(), source.text()).iterator();
        this.diagnostics = diagnostics;
        this.format = format;
        this.maxDepth = maxDepth;
        this.documentStart = source.range(0, 0);
    }

    protected abstract SourceRange range(Event event);

    protected abstract T scalar(ScalarEvent scalar, SourceRange range);

    protected abstract T key(ScalarEvent key, SourceRange range);

    /** Builds a mapping; must call {@link #readEntries} once. */
    protected abstract T mapping(CollectionStartEvent start, SourceRange range);

    /** Builds a sequence; must call {@link #readItems} once. */
    protected abstract T sequence(CollectionStartEvent start, SourceRange range);

    /**
     * Rejects the alias at {@code range} if the number of values added by aliases, or the total so far, exceeds the
     * limit.
     */
    protected abstract void checkAliasLimit(int aliasedValues, int allValues, SourceRange range);

    /** Returns the first event of the next document's root node, or empty at the end of the file. */
    protected final Optional<Event> nextDocument() {
        while (events.hasNext()) {
            Event event = events.next();
            switch (event.getEventId()) {
                case StreamStart, StreamEnd, DocumentEnd, Comment -> {}
                case DocumentStart -> documentStart = range(event);
                default -> {
                    return Optional.of(event);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the position of the current document's {@code ---}. */
    protected final SourceRange documentStart() {
        return documentStart;
    }

    /** Reads the node that starts with an event. */
    protected final T readNode(Event event) {
        int sizeBefore = size++;
        SourceRange range = range(event);
        if (size > DataLimits.MAX_VALUES) {
            throw reject("Too many values", "A " + format + " file may contain at most 250,000 values.", range);
        }
        return switch (event) {
            case AliasEvent alias -> resolveAlias(alias, range);
            case ScalarEvent scalar -> registerAnchor(scalar, scalar(scalar, range), 1);
            case CollectionStartEvent start -> {
                T collection = readCollection(start, range);
                yield registerAnchor(start, collection, size - sizeBefore);
            }
            default -> throw new IllegalStateException("a value cannot start with " + event.getEventId());
        };
    }

    /** Reads the items of the current sequence and returns its end event. */
    protected final Event readItems(Consumer<T> items) {
        Event event = events.next();
        for (; event.getEventId() != Event.ID.SequenceEnd; event = events.next()) {
            items.accept(readNode(event));
        }
        return event;
    }

    /** Reads the entries of the current mapping and returns its end event. */
    protected final Event readEntries(EntryConsumer<T> entries) {
        Event event = events.next();
        for (; event.getEventId() != Event.ID.MappingEnd; event = events.next()) {
            if (!(event instanceof ScalarEvent scalar)) {
                throw reject("Invalid key", "A key must be plain text, not a mapping, list or alias.", range(event));
            }
            T key = registerAnchor(scalar, key(scalar, range(scalar)), 1);
            entries.accept(scalar, key, readNode(events.next()));
        }
        return event;
    }

    protected static boolean isMergeKey(ScalarEvent key) {
        return key.isPlain() && key.getValue().equals("<<");
    }

    /** Reports an error and returns the exception that aborts reading. */
    protected final YamlRejectedException reject(String summary, String detail, SourceRange range) {
        diagnostics.error(summary, detail, range);
        return new YamlRejectedException();
    }

    private T readCollection(CollectionStartEvent start, SourceRange range) {
        depth++;
        if (depth > maxDepth) {
            throw reject("Nested too deeply", "Values may be nested up to " + maxDepth + " levels deep.", range);
        }
        T collection = start instanceof MappingStartEvent ? mapping(start, range) : sequence(start, range);
        depth--;
        return collection;
    }

    private T registerAnchor(NodeEvent event, T node, int valueCount) {
        event.getAnchor().ifPresent(anchor -> anchors.put(anchor, new Anchored<>(node, valueCount)));
        return node;
    }

    private T resolveAlias(AliasEvent alias, SourceRange range) {
        Anchored<T> target = anchors.get(alias.getAlias());
        if (target == null) {
            throw reject(
                    "Unknown alias",
                    "The anchor \"&" + alias.getAlias() + "\" must be defined on a complete value before this alias.",
                    range);
        }
        aliasedValueCount += target.size();
        size += target.size();
        checkAliasLimit(aliasedValueCount, size, range);
        return target.node();
    }
}
