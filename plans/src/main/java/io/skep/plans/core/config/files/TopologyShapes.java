package io.skep.plans.core.config.files;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.hcl.data.BlockShape;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Describes which keys of a topology are blocks, because YAML and JSON do not distinguish blocks from attributes. */
public final class TopologyShapes {
    public static final String DYNAMIC = "dynamic";

    private TopologyShapes() {}

    /** Returns the shapes of all top-level blocks. The number in each shape is the block's number of labels. */
    public static BlockShapes of(List<BlockType> types) {
        TreeMap<String, BlockShape> shapes = new TreeMap<>();
        shapes.put(
                "skep",
                BlockShape.of(0, BlockShapes.of(Map.of("state", BlockShape.of(0, TopologyShapes::stateShape)))));
        shapes.put("locals", BlockShape.labels(0));
        shapes.put("output", BlockShape.of(1, BlockShapes.of(Map.of("precondition", BlockShape.labels(0)))));
        shapes.put("module", BlockShape.labels(1));
        shapes.put("policy", BlockShape.labels(1));
        shapes.put("variable", BlockShape.of(1, BlockShapes.of(Map.of("validation", BlockShape.labels(0)))));
        shapes.put("moved", BlockShape.labels(0));
        shapes.put("removed", BlockShape.of(0, BlockShapes.of(Map.of("lifecycle", BlockShape.labels(0)))));
        shapes.put("import", BlockShape.labels(0));
        shapes.put("check", BlockShape.of(1, BlockShapes.of(Map.of("assert", BlockShape.labels(0)))));
        // The schemas of providers are not known yet, so their nested blocks are read as attributes.
        shapes.put("terraform", BlockShape.of(0, BlockShapes.of(Map.of("required_providers", BlockShape.labels(0)))));
        shapes.put("language", BlockShape.labels(0));
        shapes.put("provider", BlockShape.labels(1));
        shapes.put(
                "resource",
                BlockShape.of(
                        2,
                        BlockShapes.of(Map.of(
                                "lifecycle",
                                lifecycle(),
                                "provisioner",
                                BlockShape.labels(1),
                                "connection",
                                BlockShape.labels(0)))));
        shapes.put("data", BlockShape.of(2, BlockShapes.of(Map.of("lifecycle", lifecycle()))));
        types.forEach(
                type -> shapes.put(type.name(), BlockShape.of(type.hasLabel() ? 1 : 0, new LazyTypeShapes(type))));
        return BlockShapes.of(shapes);
    }

    /** Derives the shapes from a block type's schema on first use, because only YAML and JSON files need them. */
    private static final class LazyTypeShapes implements BlockShapes {
        private final BlockType type;
        private @Nullable BlockShapes shapes;

        LazyTypeShapes(BlockType type) {
            this.type = type;
        }

        @Override
        public Optional<BlockShape> shape(String name) {
            if (shapes == null) {
                shapes = topLevelShapes(type.schema());
            }
            return shapes.shape(name);
        }
    }

    private static BlockShape lifecycle() {
        return BlockShape.of(
                0, BlockShapes.of(Map.of("precondition", BlockShape.labels(0), "postcondition", BlockShape.labels(0))));
    }

    private static BlockShapes topLevelShapes(Schema schema) {
        BlockShapes nested = nestedShapes(schema);
        return name -> name.equals("lifecycle") ? Optional.of(lifecycle()) : nested.shape(name);
    }

    /** Returns the shape of a key in the {@code state} block, where every key is a block. */
    private static Optional<BlockShape> stateShape(String name) {
        BlockShapes nested =
                name.equals("encryption") ? BlockShapes.of(Map.of("fallback", BlockShape.labels(0))) : BlockShapes.NONE;
        return Optional.of(BlockShape.of(0, nested));
    }

    private static BlockShapes nestedShapes(Schema schema) {
        return name -> name.equals(DYNAMIC)
                ? Optional.of(dynamicShape(schema))
                : schema.block(name).map(TopologyShapes::shape);
    }

    /** Returns the shape of a {@code dynamic} block, whose label selects the shape of its content. */
    private static BlockShape dynamicShape(Schema schema) {
        return new BlockShape(1, labels -> {
            BlockShapes content = schema.block(labels.getFirst())
                    .map(nested -> nestedShapes(nested.schema()))
                    .orElse(BlockShapes.NONE);
            return BlockShapes.of(Map.of("content", BlockShape.of(0, content)));
        });
    }

    private static BlockShape shape(Nested nested) {
        if (nested.labelled().isEmpty()) {
            return BlockShape.of(0, nestedShapes(nested.schema()));
        }
        return new BlockShape(
                1,
                labels -> nested.labelled()
                        .schema(labels.getFirst())
                        .map(TopologyShapes::nestedShapes)
                        .orElse(BlockShapes.NONE));
    }
}
