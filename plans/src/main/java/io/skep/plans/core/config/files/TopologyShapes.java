package io.skep.plans.core.config.files;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.hcl.data.BlockShape;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Which names of a topology are blocks, for YAML and JSON. */
public final class TopologyShapes {
    public static final String DYNAMIC = "dynamic";


    private TopologyShapes() {}

    public static BlockShapes of(List<BlockType> types) {
        TreeMap<String, BlockShape> shapes = new TreeMap<>();
        shapes.put(
                "skep", BlockShape.of(0, BlockShapes.of(Map.of("state", BlockShape.of(0, TopologyShapes::ofState)))));
        shapes.put("locals", BlockShape.labels(0));
        shapes.put("output", BlockShape.labels(1));
        shapes.put("module", BlockShape.labels(1));
        shapes.put("policy", BlockShape.labels(1));
        shapes.put("variable", BlockShape.of(1, BlockShapes.of(Map.of("validation", BlockShape.labels(0)))));
        shapes.put("moved", BlockShape.labels(0));
        shapes.put("removed", BlockShape.of(0, BlockShapes.of(Map.of("lifecycle", BlockShape.labels(0)))));
        shapes.put("import", BlockShape.labels(0));
        shapes.put("check", BlockShape.of(1, BlockShapes.of(Map.of("assert", BlockShape.labels(0)))));
        types.forEach(type -> shapes.put(type.name(), BlockShape.of(type.named() ? 1 : 0, new OfType(type))));
        return BlockShapes.of(shapes);
    }

    /** What a schema says is found out once a file asks for it: files of HCL never do. */
    private static final class OfType implements BlockShapes {
        private final BlockType type;
        private @Nullable BlockShapes shapes;

        OfType(BlockType type) {
            this.type = type;
        }

        @Override
        public Optional<BlockShape> shape(String name) {
            if (shapes == null) {
                shapes = outside(type.schema());
            }
            return shapes.shape(name);
        }
    }

    private static BlockShapes outside(Schema schema) {
        BlockShape conditions = BlockShape.of(
                0, BlockShapes.of(Map.of("precondition", BlockShape.labels(0), "postcondition", BlockShape.labels(0))));
        BlockShapes inner = inside(schema);
        return name -> name.equals("lifecycle") ? Optional.of(conditions) : inner.shape(name);
    }

    /** Everything in it is a block. */
    private static Optional<BlockShape> ofState(String name) {
        BlockShapes inside =
                name.equals("encryption") ? BlockShapes.of(Map.of("fallback", BlockShape.labels(0))) : BlockShapes.NONE;
        return Optional.of(BlockShape.of(0, inside));
    }

    private static BlockShapes inside(Schema schema) {
        return name -> name.equals(DYNAMIC)
                ? Optional.of(dynamic(schema))
                : schema.block(name).map(TopologyShapes::shape);
    }

    /** The label says what its content is. */
    private static BlockShape dynamic(Schema schema) {
        return new BlockShape(1, labels -> {
            BlockShapes content = schema.block(labels.getFirst())
                    .map(nested -> inside(nested.schema()))
                    .orElse(BlockShapes.NONE);
            return BlockShapes.of(Map.of("content", BlockShape.of(0, content)));
        });
    }

    private static BlockShape shape(Nested nested) {
        if (nested.labelled().isEmpty()) {
            return BlockShape.of(0, inside(nested.schema()));
        }
        return new BlockShape(
                1,
                labels -> nested.labelled()
                        .schema(labels.getFirst())
                        .map(TopologyShapes::inside)
                        .orElse(BlockShapes.NONE));
    }
}
