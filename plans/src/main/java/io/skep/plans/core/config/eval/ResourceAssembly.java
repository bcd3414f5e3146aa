package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.eval.DirectivesReader.Gathered;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.topology.Beside;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Asks the block types for the resources of their blocks and puts them together. */
final class ResourceAssembly {

    private final EvaluationState evaluation;
    private final Beside beside;
    private final SortedMap<Address, Resource> resources = new TreeMap<>();
    private final SortedMap<Address, Lifecycle> lifecycles = new TreeMap<>();
    private final Gathered gathered = new Gathered();
    private final Map<Address, SourceRange> places = new HashMap<>();
    /** What stands for each instance that has no resource of its own address. */
    private final Map<Address, SortedSet<Address>> referredNeeds = new HashMap<>();

    ResourceAssembly(EvaluationState evaluation, Beside beside) {
        this.evaluation = evaluation;
        this.beside = beside;
    }

    /** Adds the resources of a block, where nothing is wrong with it. */
    void add(BlockInstances block) {
        block.find().ifPresent(instances -> instances.forEach(instance -> add(block, instance)));
    }

    /**
     * All resources. What a block type only uses and makes no resource of, such as an engine profile, nothing can wait
     * for: who needs it needs what it needs. Who needs a block that becomes resources of other names, such as a stack, needs them all.
     */
    SortedMap<Address, Resource> resources() {
        TreeMap<Address, Resource> settled = new TreeMap<>(resources);
        settled.replaceAll((_, resource) -> isSettled(resource) ? resource : settled(resource));
        return settled;
    }

    /** Where blocks that direct changes are gathered. */
    Gathered gathered() {
        return gathered;
    }

    /** How the resources are to be changed, and what became of old ones. */
    Directives directions() {
        return gathered.with(lifecycles);
    }

    /** What a block's lifecycle says counts for its own resource; what it ignores, for the part that it is written of. */
    private void guide(BlockType type, BlockInstance instance, Address address) {
        Lifecycle written = instance.lifecycle();
        if (written.equals(Lifecycle.NONE)) {
            return;
        }
        List<List<String>> ignored = written.ignored().stream()
                .flatMap(path -> type.within(address.kind(), path).stream())
                .toList();
        boolean all = written.ignoresAll() || ignored.stream().anyMatch(List::isEmpty);
        List<List<String>> paths = all ? List.of() : ignored;
        boolean own = address.equals(instance.address());
        if (own || all || !paths.isEmpty()) {
            lifecycles.put(address, own ? written.ignoring(all, paths) : written.ignoringOnly(all, paths));
        }
    }

    private static SortedSet<Address> addresses(List<Resource> asked) {
        TreeSet<Address> addresses = new TreeSet<>();
        asked.forEach(resource -> addresses.add(resource.address()));
        return addresses;
    }

    private boolean isSettled(Resource resource) {
        for (Address need : resource.needs()) {
            if (referredNeeds.containsKey(need) || need.equals(resource.address())) {
                return false;
            }
        }
        return true;
    }

    private Resource settled(Resource resource) {
        TreeSet<Address> needs = new TreeSet<>();
        resource.needs().forEach(need -> settle(need, needs, new TreeSet<>()));
        needs.remove(resource.address());
        return new Resource(resource.address(), resource.spec(), needs, resource.place());
    }

    private void settle(Address need, SortedSet<Address> into, SortedSet<Address> seen) {
        SortedSet<Address> behind = referredNeeds.get(need);
        if (places.containsKey(need) || behind == null) {
            into.add(need);
        } else if (seen.add(need)) {
            behind.forEach(next -> settle(next, into, seen));
        }
    }

    private void add(BlockInstances block, BlockInstance instance) {
        SourceRange place = block.block().header();
        Diagnostics problems = new Diagnostics();
        EvaluatedBlock item = new EvaluatedBlock(
                instance.address(),
                instance.decoded().values(),
                instance.decoded().written(),
                instance.needs(),
                place,
                problems,
                beside);
        List<Resource> asked = block.type().resources(item);
        if (asked.isEmpty() && !instance.lifecycle().equals(Lifecycle.NONE)) {
            problems.error(
                    "Nothing to guard",
                    block.block().title() + " makes nothing of its own, so it has no lifecycle.",
                    place);
        }
        for (Resource resource : asked) {
            guide(block.type(), instance, resource.address());
            SourceRange first = places.putIfAbsent(resource.address(), place);
            if (first == null) {
                resources.put(resource.address(), resource);
            } else {
                problems.error(
                        "Duplicate resource", resource.address() + " is already asked for at " + first + ".", place);
            }
        }
        if (!places.containsKey(instance.address())) {
            referredNeeds.put(instance.address(), asked.isEmpty() ? instance.needs() : addresses(asked));
        }
        problems.forEach(evaluation::report);
    }
}
