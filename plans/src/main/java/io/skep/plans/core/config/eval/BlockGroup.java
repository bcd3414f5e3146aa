package io.skep.plans.core.config.eval;

import io.skep.plans.text.eval.Root;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Binds the name of a block type, such as {@code host}, in expressions. The members of the group are the blocks of that
 * type, by name. Referencing a block adds a dependency on its resource.
 */
final class BlockGroup implements Root.Group {

    private final String type;
    private final SortedMap<String, BlockInstances> blocks;

    BlockGroup(String type, SortedMap<String, BlockInstances> blocks) {
        this.type = type;
        this.blocks = blocks;
    }

    @Override
    public String noun() {
        return type;
    }

    @Override
    public Collection<String> members() {
        return blocks.keySet();
    }

    @Override
    public Optional<Value> member(String name, Optional<Value> accessedKey) {
        return Optional.ofNullable(blocks.get(name)).map(block -> block.referenceValue(accessedKey));
    }

    @Override
    public Value whole() {
        TreeMap<String, Value> values = new TreeMap<>();
        blocks.forEach((name, block) -> values.put(name, block.referenceValue(Optional.empty())));
        return new Entries(values);
    }
}
