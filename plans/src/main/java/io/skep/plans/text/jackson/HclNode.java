package io.skep.plans.text.jackson;

import io.skep.plans.text.SourceRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a file says, as Jackson sees it: objects, lists and scalars, each with its place. */
sealed interface HclNode {
    SourceRange range();

    /** A string, a {@link java.math.BigDecimal}, a {@link Boolean}, or null. */
    record Scalar(@Nullable Object value, SourceRange range) implements HclNode {}

    /** A list; {@code ofBlocks} where it stands for several blocks. */
    record Items(List<HclNode> items, boolean ofBlocks, SourceRange range) implements HclNode {}

    /** An object. */
    record Entries(List<Entry> entries, Kind kind, List<Label> labels, SourceRange range) implements HclNode {}

    /** One property of an object. */
    record Entry(String name, SourceRange nameRange, HclNode value) {}

    /** A label of the block around. */
    record Label(String text, SourceRange range) {}

    /** Where an object comes from. */
    enum Kind {
        /** An object of an expression. */
        VALUE,
        /** The body of a file or block. */
        BODY,
        /** The labels of blocks: its names are the labels. */
        LABELS
    }
}
