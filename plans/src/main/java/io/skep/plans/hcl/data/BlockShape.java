package io.skep.plans.hcl.data;

import java.util.List;
import java.util.function.Function;

/**
 * How a kind of block is written.
 *
 * @param labels how many labels it has, each a level of mapping in YAML and JSON
 * @param within which blocks its body holds, by its labels
 */
public record BlockShape(int labels, Function<List<String>, BlockShapes> within) {

    /** A block that holds the same blocks whatever its labels are. */
    public static BlockShape of(int labels, BlockShapes inside) {
        return new BlockShape(labels, _ -> inside);
    }

    /** A block with that many labels and no blocks inside. */
    public static BlockShape labels(int labels) {
        return of(labels, BlockShapes.NONE);
    }
}
