package io.skep.plans.core.config;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** A resource type whose top-level block has the type's own name and schema, and declares one resource. */
public interface Declared extends ResourceType, BlockType {

    @Override
    String kind();

    @Override
    default String name() {
        return kind();
    }

    @Override
    default boolean hasLabel() {
        return true;
    }

    @Override
    default List<String> outputs() {
        return outputNames();
    }

    /** The resource also depends on whatever its attributes refer to by name. */
    @Override
    default List<Resource> resources(EvaluatedBlock block) {
        SortedSet<Address> dependencies = new TreeSet<>(block.dependencies());
        for (Attribute attribute : schema().attributes()) {
            if (attribute.type() instanceof Type.Reference(String kind)
                    && block.body().get(attribute.name()) instanceof Value.Text(String name)) {
                dependencies.add(Address.parseReference(kind, name));
            }
        }
        return List.of(block.toResource(block.body()).withDependencies(dependencies));
    }
}
