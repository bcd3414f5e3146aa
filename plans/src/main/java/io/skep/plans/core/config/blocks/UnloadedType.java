package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.schema.Schema;
import java.util.List;

/** A provider's type without its schema: only an address names it, or its provider could not be loaded, which was reported. */
public record UnloadedType(String name) implements BlockType {
    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return Schema.EMPTY;
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        return List.of();
    }
}
