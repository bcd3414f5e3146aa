package io.skep.swarm.document;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A named block that declares a resource in the swarm. The resource's spec is the block's body after {@code normalize}
 * is applied.
 *
 * @param type the resource type
 * @param references returns the resources that a body refers to by name
 * @param check reports errors that the schema cannot detect to the block's diagnostics
 * @param settle fills in the defaults that the schema cannot express
 */
public record ClusterBlock(
        ResourceType type,
        Function<Entries, Collection<Address>> references,
        Consumer<EvaluatedBlock> check,
        UnaryOperator<Entries> settle)
        implements BlockType {

    /** Creates a block type that is fully described by its schema. */
    public ClusterBlock(ResourceType type) {
        this(type, _ -> List.of(), _ -> {}, UnaryOperator.identity());
    }

    @Override
    public String name() {
        return type.kind();
    }

    @Override
    public boolean named() {
        return true;
    }

    @Override
    public Schema schema() {
        return type.schema();
    }

    @Override
    public List<String> outputs() {
        return type.outputs();
    }

    @Override
    public List<Resource> resources(EvaluatedBlock item) {
        check.accept(item);
        SortedSet<Address> needs = new TreeSet<>(item.needs());
        needs.add(Address.of("swarm", "cluster"));
        needs.addAll(references.apply(item.body()));
        return List.of(new Resource(
                item.address(), settle.apply(item.body()), needs, item.place().toString()));
    }
}
