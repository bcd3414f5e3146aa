package io.skep.swarm.engineapi.document;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A named block that declares a resource in the swarm. The resource's spec is the block's body after {@code normalize}
 * is applied.
 *
 * @param type the resource type
 * @param references returns the resources that a body refers to by name
 * @param validator reports errors that the schema cannot detect to the block's diagnostics
 * @param normalize fills in the defaults that the schema cannot express
 */
public record ClusterBlock(
        ResourceType type,
        Function<Entries, Collection<Address>> references,
        Consumer<EvaluatedBlock> validator,
        UnaryOperator<Entries> normalize)
        implements BlockType {

    @Override
    public String name() {
        return type.kind();
    }

    @Override
    public boolean hasLabel() {
        return true;
    }

    @Override
    public Schema schema() {
        return type.schema();
    }

    @Override
    public List<String> outputs() {
        return type.outputNames();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        validator.accept(block);
        return List.of(block.toResource(normalize.apply(block.body()))
                .dependingOn(Address.of(Kinds.SWARM, "cluster"))
                .dependingOn(references.apply(block.body())));
    }
}
