package io.skep.plans.text.jackson;

import io.skep.plans.text.SourceRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The content of an HCL file in Jackson's data model: objects, lists and scalars, each with its source range. */
sealed interface HclNode {
    SourceRange range();

    /** A string, a {@link java.math.BigDecimal}, a {@link Boolean}, or null. */
    record Scalar(@Nullable Object value, SourceRange range) implements HclNode {}

    /** A list. {@code ofBlocks} is set if it represents several blocks. */
    record ListNode(List<HclNode> items, boolean ofBlocks, SourceRange range) implements HclNode {}

    /** An object. */
    record ObjectValueNode(List<Entry> entries, ObjectKind kind, List<Label> labels, SourceRange range)
            implements HclNode {}

    /** One property of an object. */
    record Entry(String name, SourceRange nameRange, HclNode value) {}

    /** A label of the block that an object represents. */
    record Label(String text, SourceRange range) {}

    /** The HCL construct that an object was created from. */
    enum ObjectKind {
        /** An object value of an expression. */
        VALUE,
        /** The body of a file or block. */
        BODY,
        /** One level of block labels. The property names are the labels. */
        LABELS
    }
}
