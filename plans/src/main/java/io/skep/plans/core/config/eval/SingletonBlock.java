package io.skep.plans.core.config.eval;

import io.skep.plans.text.eval.Root;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Binds the name of a block type without a label, such as {@code swarm}, in expressions. The members of the group are
 * the attributes of the only block of that type.
 */
final class SingletonBlock implements Root.Group {

    private final String type;
    private final BlockInstances block;

    SingletonBlock(String type, BlockInstances block) {
        this.type = type;
        this.block = block;
    }

    @Override
    public String noun() {
        return "attribute of " + type;
    }

    @Override
    public Collection<String> members() {
        return whole() instanceof Entries(var entries) ? entries.keySet() : List.of();
    }

    @Override
    public Optional<Value> member(String name, Optional<Value> accessedKey) {
        return whole() instanceof Entries(var entries) ? Optional.ofNullable(entries.get(name)) : Optional.empty();
    }

    @Override
    public Value whole() {
        return block.referenceValue(Optional.empty());
    }
}
