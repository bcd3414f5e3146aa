package io.skep.plans.core.config.scope;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Lets an evaluation take from the state what a command does not need, so that it needs none of their files and secrets
 * either. Such resources are <em>held</em>: no plan changes them.
 *
 * <p>A stack that is not needed is never read. Another workload is held only if it uses an input that is missing.
 *
 * @param isNeeded whether a block or resource must come from the topology
 * @param isMissingInput whether an error only says that a variable, a file or the like is not on this machine
 * @param resources the resources of the state
 * @param outputs the outputs of the state
 */
public record Holding(
        Predicate<Address> isNeeded,
        Predicate<Diagnostic> isMissingInput,
        SortedMap<Address, Resource> resources,
        SortedMap<String, Value> outputs) {
    /** Returns whether a block instance is a stack that the state stands in for. */
    public boolean holds(BlockType type, Address instance) {
        return type instanceof BlockType.Generating
                && !isNeeded.test(instance)
                && resourcesOf(instance).stream().map(Resource::address).noneMatch(isNeeded);
    }

    /** Returns the stored resources that belong to a block, or to one instance of it. */
    public List<Resource> resourcesOf(Address block) {
        return resources.values().stream()
                .filter(stored -> block.includes(stored.address())
                        || ownerOf(stored).filter(block::includes).isPresent())
                .toList();
    }

    /** Returns the stored resources of a stack. An early release noted no owner, so their names count then. */
    public List<Resource> resourcesOf(BlockType type, Address instance, Entries body) {
        DeclaredBlock block =
                new DeclaredBlock(instance, type, body.get("name"), Value.NOTHING, /* skipsDestroy= */ false, "");
        return resources.values().stream()
                .filter(stored -> ownerOf(stored)
                        .or(() -> block.instanceOf(stored.address(), stored.spec()))
                        .equals(Optional.of(instance)))
                .toList();
    }

    private static Optional<Address> ownerOf(Resource stored) {
        return Values.textOf(stored.spec(), ResourceState.DECLARED_BY).map(Address::parse);
    }
}
