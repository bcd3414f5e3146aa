package io.skep.plans.core.plan;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.diff.PlanInputs;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tells which block a resource belongs to, also one that is in the state only. The address of a stack's resource does not say, so
 * its stored spec names the block. Up to release 0.3.0 it did not, and then only names give a clue.
 */
final class BlockOwners {
    private static final Value ANY = Values.text("*");

    private final PlanInputs inputs;
    private final SortedMap<Address, Address> generators;
    private final Set<Address> declared;
    private final List<DeclaredBlock> blocks;

    /** A block instance that declares or declared a resource, or that may have if the claim is not {@code certain}. */
    record Claim(DeclaredBlock block, Address instance, boolean certain) {}

    BlockOwners(PlanInputs inputs) {
        this.inputs = inputs;
        generators = inputs.directives().generators();
        declared = Set.copyOf(generators.values());
        blocks = inputs.directives().blocks().stream()
                .map(block ->
                        OpaqueValues.containsUnknown(block.name()) ? block.withName(pattern(block.name())) : block)
                .toList();
    }

    /** Returns the resources as the state is to hold them. */
    SortedMap<Address, Resource> marked(SortedMap<Address, Resource> desired) {
        TreeMap<Address, Resource> marked = new TreeMap<>(desired);
        generators.forEach((address, instance) -> marked.computeIfPresent(
                address,
                (_, resource) -> resource.withSpec(
                        resource.spec().with(ResourceState.DECLARED_BY, Values.text(instance.toString())))));
        return marked;
    }

    /** Returns the one certain claim to a resource, or else the possible ones. */
    List<Claim> claims(Address address) {
        Optional<Address> known = Optional.ofNullable(generators.get(address)).or(() -> storedOwner(address));
        Optional<Claim> recorded = known.flatMap(this::claimOf);
        if (recorded.isPresent()) {
            return List.of(recorded.get());
        }
        Entries spec = inputs.latestSpec(address);
        List<Claim> byName = blocks.stream()
                .flatMap(block -> block.instanceOf(address, spec).stream()
                        .map(instance -> new Claim(
                                block,
                                instance,
                                !(block.type() instanceof BlockType.Generating)
                                        || (declared.contains(instance) && !isPattern(block)))))
                // A block that has taken over the name of a deleted one is still the owner.
                .filter(claim -> claim.certain() || known.isEmpty())
                .toList();
        if (!byName.isEmpty()
                && (known.isPresent() || !isPattern(byName.getFirst().block()))) {
            return byName.stream().limit(1).toList();
        } else if (known.isPresent()) {
            // A new label changes nothing, so the state may still have the old one.
            return renamed(address, spec)
                    .filter(claim -> isNew(claim.instance()))
                    .toList();
        }
        return Stream.concat(byName.stream(), renamed(address, spec)).toList();
    }

    private boolean isNew(Address instance) {
        return generators.entrySet().stream()
                .noneMatch(entry -> entry.getValue().equals(instance)
                        && inputs.stored(entry.getKey()).isPresent()
                        && storedOwner(entry.getKey()).orElse(instance).equals(instance));
    }

    Optional<Address> storedOwner(Address address) {
        return Values.textOf(inputs.storedSpec(address), ResourceState.DECLARED_BY)
                .map(Address::parse);
    }

    private Optional<Claim> claimOf(Address instance) {
        return blocks.stream()
                .filter(block -> block.covers(instance))
                .findFirst()
                .map(block -> new Claim(block, instance, true));
    }

    /** Returns the claims of the stacks that are newer than a resource, and that have its like under their own name. */
    private Stream<Claim> renamed(Address address, Entries spec) {
        String name = address.withoutDeposedSuffix().name();
        String key = name.substring(Math.max(0, name.lastIndexOf('_')));
        return generators.entrySet().stream()
                .filter(entry -> entry.getKey().is(address.kind())
                        && entry.getKey().name().endsWith(key))
                .flatMap(entry -> claimOf(entry.getValue()).stream())
                .filter(claim ->
                        claim.block().withName(ANY).instanceOf(address, spec).isPresent())
                .filter(claim -> generators.entrySet().stream()
                        .noneMatch(entry -> entry.getValue().equals(claim.instance())
                                && inputs.stored(entry.getKey()).isPresent()
                                && storedOwner(entry.getKey()).isEmpty()))
                .map(claim -> new Claim(claim.block(), claim.instance(), false));
    }

    /** Returns a computed name with {@code *} for what depends on the instance. */
    private Value pattern(Value name) {
        Entries keys = Entries.of(Map.of("key", ANY, "value", ANY, "index", ANY));
        return resolve(name, _ -> keys) instanceof Value.Text text
                        && text.text().contains("*")
                ? text
                : ANY;
    }

    private static boolean isPattern(DeclaredBlock block) {
        return block.name() instanceof Value.Text(String name) && name.contains("*");
    }

    /** Evaluates a value for an instance that may be gone. That can fail in a valid topology, so the value is then unknown. */
    Value resolve(Value value, Function<Address, Entries> outputs) {
        try {
            return new DeferredValues(inputs.resolver(), outputs).resolveKnown(value);
        } catch (UserError _) {
            return OpaqueValues.UNKNOWN;
        }
    }
}
