package io.skep.plans.hcl.data;

import java.util.Map;
import java.util.Optional;

/**
 * Defines which names are block types at one level of a topology. YAML and JSON do not distinguish blocks from objects,
 * so the schema has to supply this information.
 */
@FunctionalInterface
public interface BlockShapes {
    /** A level that has no block types. */
    BlockShapes NONE = name -> Optional.empty();

    /** Returns the shape of the named block type, or empty if the name is an attribute or is unknown. */
    Optional<BlockShape> shape(String name);

    /** Returns a level that has the given block types. */
    static BlockShapes of(Map<String, BlockShape> shapes) {
        Map<String, BlockShape> copy = Map.copyOf(shapes);
        return name -> Optional.ofNullable(copy.get(name));
    }
}
