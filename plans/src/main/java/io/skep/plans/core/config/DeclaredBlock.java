package io.skep.plans.core.config;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A block of the topology, independent of the instances that it has now. After {@code count} or {@code for_each} has
 * dropped an instance, the planner still finds its block here, and so can apply the block's {@code prevent_destroy}.
 *
 * @param address one instance of the block. Where a key is missing, at any level, it stands for every instance.
 * @param name the value of its {@code name} attribute, if its resources are named after that. {@code *} matches any text.
 * @param preventDestroy the value of {@code prevent_destroy}. It may depend on {@link #keyOf} values.
 * @param skipsDestroy whether it sets {@code destroy = false}
 * @param location the source location of its {@code lifecycle} block
 */
public record DeclaredBlock(
        Address address, BlockType type, Value name, Value preventDestroy, boolean skipsDestroy, String location) {
    /** Orders blocks whose claims may overlap: a known name, then a label, the longer first, then an unknown name. */
    public static final Comparator<DeclaredBlock> BY_PRECEDENCE = Comparator.<DeclaredBlock, Boolean>comparing(
                    block -> OpaqueValues.containsUnknown(block.name()))
            .thenComparing(block -> block.name() instanceof Value.Nothing)
            .thenComparingInt(block -> -block.address().name().length());

    private static final String INSTANCE = "instance";

    /** Returns the {@code count} and {@code each} of any instance of a block or module. {@link #keysOf} supplies them later. */
    public static Map<String, Value> keyOf(Address block) {
        Address level = Address.of(INSTANCE, "level" + block.levels().size());
        Function<String, Value> unknown = name -> new Value.Later(
                new Value.Source(level + "." + name, Entries.NONE),
                new TreeSet<>(Set.of(new Value.Origin(level.toString(), name))));
        return Map.of(
                "count", Entries.NONE.with("index", unknown.apply("index")),
                "each", Entries.NONE.with("key", unknown.apply("key")).with("value", unknown.apply("value")));
    }

    /** Returns the outputs that resolve {@link #keyOf} for an instance and its modules. Nothing tells a former {@code each.value}. */
    public static Map<Address, Entries> keysOf(Address instance) {
        Map<Address, Entries> keys = new HashMap<>();
        List<Address> levels = instance.levels();
        for (int depth = 1; depth <= levels.size(); depth++) {
            Address level = Address.of(INSTANCE, "level" + depth);
            levels.get(depth - 1).unquotedKey().ifPresent(key -> {
                Entries known = Entries.NONE.with("key", Values.text(key));
                keys.put(
                        level,
                        key.matches("\\d{1,9}") ? known.with("index", Values.number(Long.parseLong(key))) : known);
            });
        }
        return keys;
    }

    /** Returns the instance of this block that declared a resource, if one did. */
    public Optional<Address> instanceOf(Address resource, Entries spec) {
        return type.instanceOf(this, resource.withoutDeposedSuffix(), spec).filter(this::covers);
    }

    /** Returns whether this stands for a block instance. */
    public boolean covers(Address instance) {
        return instance.name().equals(address.name())
                && (address.key().isEmpty() || address.unquotedKey().equals(instance.unquotedKey()))
                && address.block().includes(instance);
    }

    public DeclaredBlock withName(Value other) {
        return new DeclaredBlock(address, type, other, preventDestroy, skipsDestroy, location);
    }
}
