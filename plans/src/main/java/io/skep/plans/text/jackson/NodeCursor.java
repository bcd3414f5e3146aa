package io.skep.plans.text.jackson;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.jackson.HclNode.Entries;
import io.skep.plans.text.jackson.HclNode.Entry;
import io.skep.plans.text.jackson.HclNode.Items;
import io.skep.plans.text.jackson.HclNode.Kind;
import io.skep.plans.text.jackson.HclNode.Scalar;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * Walks a tree of nodes token by token. It can also restructure the current node, presenting blocks as a list or a
 * single labeled block as its body.
 */
final class NodeCursor {
    /**
     * An open object or list and its remaining children. It stays on the stack until after its end token has been
     * returned.
     */
    private static final class Open {
        private final HclNode node;
        private final Deque<Object> left;

        Open(HclNode node) {
            this.node = node;
            this.left = new ArrayDeque<>(
                    switch (node) {
                        case Entries object -> object.entries();
                        case Items list -> list.items();
                        case Scalar _ -> List.of();
                    });
        }
    }

    private final Deque<Open> open = new ArrayDeque<>();
    private @Nullable HclNode next;
    private boolean ended;
    private SourceRange place;
    private String name = "";
    private @Nullable Object value;

    NodeCursor(HclNode root) {
        next = root;
        place = root.range();
    }

    /** Returns the source range of the current token. */
    SourceRange place() {
        return place;
    }

    /** Returns the current or most recent property name. */
    String name() {
        return name;
    }

    /** Returns the value of the current token, if it is a scalar. */
    @Nullable
    Object value() {
        return value;
    }

    /** Advances to the next token and returns it, or returns null at the end. */
    @Nullable
    JsonToken advance() {
        if (ended) {
            open.pop();
            ended = false;
        }
        HclNode node = next;
        if (node != null) {
            next = null;
            return enter(node);
        }
        Open inside = open.peek();
        if (inside == null) {
            return null;
        }
        return switch (inside.left.poll()) {
            case Entry entry -> {
                next = entry.value();
                name = entry.name();
                place = entry.nameRange();
                yield JsonToken.PROPERTY_NAME;
            }
            case HclNode item -> enter(item);
            case null, default -> {
                ended = true;
                place = inside.node.range().atEnd();
                yield inside.node instanceof Items ? JsonToken.END_ARRAY : JsonToken.END_OBJECT;
            }
        };
    }

    private JsonToken enter(HclNode node) {
        place = node.range();
        if (node instanceof Scalar scalar) {
            value = scalar.value();
            return switch (value) {
                case BigDecimal number ->
                    number.scale() <= 0 ? JsonToken.VALUE_NUMBER_INT : JsonToken.VALUE_NUMBER_FLOAT;
                case Boolean truth -> truth ? JsonToken.VALUE_TRUE : JsonToken.VALUE_FALSE;
                case null -> JsonToken.VALUE_NULL;
                default -> JsonToken.VALUE_STRING;
            };
        }
        open.push(new Open(node));
        return node instanceof Items ? JsonToken.START_ARRAY : JsonToken.START_OBJECT;
    }

    /** Returns whether the open object is the body of a block or file. */
    boolean isInBody() {
        return justEntered()
                .filter(node -> node instanceof Entries object && object.kind() == Kind.BODY)
                .isPresent();
    }

    /** Returns the labels of the block whose body is open. */
    List<HclNode.Label> labels() {
        return justEntered().orElseThrow() instanceof Entries object ? object.labels() : List.of();
    }

    /**
     * If the node just entered represents blocks, replaces it with a list of those blocks, flattening the given number
     * of label levels. Returns whether the node was replaced.
     */
    boolean asList(int labels) {
        return justEntered()
                .filter(node -> node instanceof Entries object && object.kind() != Kind.VALUE)
                .map(node -> replaced(new Items(blocks(node, labels), true, node.range())))
                .isPresent();
    }

    /**
     * If the node just entered is a level of labels, replaces it with the single block under it, and throws if there
     * are several. Returns whether the node was replaced.
     */
    boolean asBlock(int labels) {
        Optional<HclNode> labelled =
                justEntered().filter(node -> node instanceof Entries object && object.kind() == Kind.LABELS);
        if (labelled.isEmpty()) {
            return false;
        }
        List<HclNode> blocks = blocks(labelled.get(), labels);
        if (blocks.size() != 1) {
            throw new HclReadException(
                    "Expected one block, but found " + blocks.size() + ".",
                    blocks.get(1).range());
        }
        replaced(blocks.getFirst());
        return true;
    }

    /** Inserts properties into the open object, even if its end token was the last token returned. */
    void insert(List<Entry> entries) {
        Open inside = open.getFirst();
        entries.reversed().forEach(inside.left::push);
        ended = false;
    }

    private Optional<HclNode> justEntered() {
        return Optional.ofNullable(open.peek()).map(inside -> inside.node);
    }

    private HclNode replaced(HclNode node) {
        open.pop();
        open.push(new Open(node));
        place = node.range();
        return node;
    }

    private static List<HclNode> blocks(HclNode node, int labels) {
        List<HclNode> found = new ArrayList<>();
        switch (node) {
            case Entries object
            when object.kind() == Kind.LABELS && labels > 0 ->
                object.entries().forEach(entry -> found.addAll(blocks(entry.value(), labels - 1)));
            case Items list when list.ofBlocks() -> list.items().forEach(item -> found.addAll(blocks(item, labels)));
            case Entries _, Items _, Scalar _ -> found.add(node);
        }
        return found;
    }
}
