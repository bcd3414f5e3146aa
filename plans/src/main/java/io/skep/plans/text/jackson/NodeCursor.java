package io.skep.plans.text.jackson;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.jackson.HclNode.Entry;
import io.skep.plans.text.jackson.HclNode.ListNode;
import io.skep.plans.text.jackson.HclNode.ObjectKind;
import io.skep.plans.text.jackson.HclNode.ObjectValueNode;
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
    private static final class Frame {
        private final HclNode node;
        private final Deque<Object> remaining;

        Frame(HclNode node) {
            this.node = node;
            this.remaining = new ArrayDeque<>(
                    switch (node) {
                        case ObjectValueNode object -> object.entries();
                        case ListNode list -> list.items();
                        case Scalar _ -> List.of();
                    });
        }
    }

    private final Deque<Frame> stack = new ArrayDeque<>();
    private @Nullable HclNode next;
    private boolean atEndToken;
    private SourceRange range;
    private String name = "";
    private @Nullable Object value;

    NodeCursor(HclNode root) {
        next = root;
        range = root.range();
    }

    /** Returns the source range of the current token. */
    SourceRange range() {
        return range;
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
        if (atEndToken) {
            stack.pop();
            atEndToken = false;
        }
        HclNode node = next;
        if (node != null) {
            next = null;
            return enter(node);
        }
        Frame frame = stack.peek();
        if (frame == null) {
            return null;
        }
        return switch (frame.remaining.poll()) {
            case Entry entry -> {
                next = entry.value();
                name = entry.name();
                range = entry.nameRange();
                yield JsonToken.PROPERTY_NAME;
            }
            case HclNode item -> enter(item);
            case null, default -> {
                atEndToken = true;
                range = frame.node.range().atEnd();
                yield frame.node instanceof ListNode ? JsonToken.END_ARRAY : JsonToken.END_OBJECT;
            }
        };
    }

    private JsonToken enter(HclNode node) {
        range = node.range();
        if (node instanceof Scalar scalar) {
            value = scalar.value();
            return switch (value) {
                case BigDecimal number ->
                    number.scale() <= 0 ? JsonToken.VALUE_NUMBER_INT : JsonToken.VALUE_NUMBER_FLOAT;
                case Boolean bool -> bool ? JsonToken.VALUE_TRUE : JsonToken.VALUE_FALSE;
                case null -> JsonToken.VALUE_NULL;
                default -> JsonToken.VALUE_STRING;
            };
        }
        stack.push(new Frame(node));
        return node instanceof ListNode ? JsonToken.START_ARRAY : JsonToken.START_OBJECT;
    }

    /** Returns whether the open object is the body of a block or file. */
    boolean isInBody() {
        return currentNode()
                .filter(node -> node instanceof ObjectValueNode object && object.kind() == ObjectKind.BODY)
                .isPresent();
    }

    /** Returns the labels of the block whose body is open. */
    List<HclNode.Label> labels() {
        return currentNode().orElseThrow() instanceof ObjectValueNode object ? object.labels() : List.of();
    }

    /**
     * If the current token starts an object that represents blocks, replaces that object with a list of the blocks,
     * flattening the given number of label levels. Returns whether the object was replaced.
     */
    boolean convertToList(int labelCount) {
        return currentNode()
                .filter(node -> node instanceof ObjectValueNode object && object.kind() != ObjectKind.VALUE)
                .map(node -> replaceCurrent(new ListNode(collectBlocks(node, labelCount), true, node.range())))
                .isPresent();
    }

    /**
     * If the current token starts a level of block labels, replaces that level with the only block under it. Returns
     * whether the level was replaced.
     *
     * @throws HclReadException if there are several blocks
     */
    boolean convertToSingleBlock(int labelCount) {
        Optional<HclNode> labeled = currentNode()
                .filter(node -> node instanceof ObjectValueNode object && object.kind() == ObjectKind.LABELS);
        if (labeled.isEmpty()) {
            return false;
        }
        List<HclNode> blocks = collectBlocks(labeled.get(), labelCount);
        if (blocks.size() != 1) {
            throw new HclReadException(
                    "Expected one block, but found " + blocks.size() + ".",
                    blocks.get(1).range());
        }
        replaceCurrent(blocks.getFirst());
        return true;
    }

    /** Inserts properties into the open object, even if its end token was the last token returned. */
    void insert(List<Entry> entries) {
        Frame frame = stack.getFirst();
        entries.reversed().forEach(frame.remaining::push);
        atEndToken = false;
    }

    private Optional<HclNode> currentNode() {
        return Optional.ofNullable(stack.peek()).map(frame -> frame.node);
    }

    private HclNode replaceCurrent(HclNode node) {
        stack.pop();
        stack.push(new Frame(node));
        range = node.range();
        return node;
    }

    private static List<HclNode> collectBlocks(HclNode node, int labelCount) {
        List<HclNode> result = new ArrayList<>();
        switch (node) {
            case ObjectValueNode object
            when object.kind() == ObjectKind.LABELS && labelCount > 0 ->
                object.entries().forEach(entry -> result.addAll(collectBlocks(entry.value(), labelCount - 1)));
            case ListNode list
            when list.ofBlocks() -> list.items().forEach(item -> result.addAll(collectBlocks(item, labelCount)));
            case ObjectValueNode _, ListNode _, Scalar _ -> result.add(node);
        }
        return result;
    }
}
