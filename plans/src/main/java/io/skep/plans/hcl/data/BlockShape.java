package io.skep.plans.hcl.data;

import java.util.List;
import java.util.function.Function;

/**
 * Describes the structure of a block type: its labels and its nested block types.
 *
 * @param labels the number of labels; each label is one level of mapping in YAML and JSON
 * @param nestedShapes returns the nested block types for the given label values
 */
public record BlockShape(int labels, Function<List<String>, BlockShapes> nestedShapes) {

    /** Returns a shape whose nested block types do not depend on the label values. */
    public static BlockShape of(int labelCount, BlockShapes nested) {
        return new BlockShape(labelCount, _ -> nested);
    }

    /** Returns a shape with the given number of labels and no nested blocks. */
    public static BlockShape labels(int labelCount) {
        return of(labelCount, BlockShapes.NONE);
    }
}
