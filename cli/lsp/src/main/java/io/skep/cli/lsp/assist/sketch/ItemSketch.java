package io.skep.cli.lsp.assist.sketch;

/** A field or a block, as far as it has been typed. */
public sealed interface ItemSketch permits FieldSketch, BlockSketch {
    /** Returns the name of the field, or the type of the block. */
    WordSketch name();

    /** Returns the offset at which the item ends. */
    int end();

    default boolean isNamed(String expected) {
        return name().text().equals(expected);
    }
}
