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

/**
 * Collects the resources that the block types produce from evaluated blocks, along with their lifecycles and
 * dependencies.
 */
final class ResourceAssembly {

    private final EvaluationState evaluation;
    private final Beside beside;
    private final SortedMap<Address, Resource> resources = new TreeMap<>();
    private final SortedMap<Address, Lifecycle> lifecycles = new TreeMap<>();
    private final Gathered gathered = new Gathered();
    private final Map<Address, SourceRange> places = new HashMap<>();
    /**
     * For each block instance that has no resource at its own address, the dependencies that replace a dependency on
     * it.
     */
    private final Map<Address, SortedSet<Address>> referredNeeds = new HashMap<>();

    ResourceAssembly(EvaluationState evaluation, Beside beside) {
        this.evaluation = evaluation;
        this.beside = beside;
    }

    /** Adds the resources of a block, unless the block has errors. */
    void add(BlockInstances block) {
        block.find().ifPresent(instances -> instances.forEach(instance -> add(block, instance)));
    }

    /**
     * Returns all resources with their dependencies resolved. A dependency on a block that produces no resource, such
     * as an engine profile, is replaced by that block's dependencies. A dependency on a block that produces resources
     * with other addresses, such as a stack, is replaced by all of those resources.
     */
    SortedMap<Address, Resource> resources() {
        TreeMap<Address, Resource> settled = new TreeMap<>(resources);
        settled.replaceAll((_, resource) -> isSettled(resource) ? resource : settled(resource));
        return settled;
    }

    /** Returns the collector for the directives of all modules. */
    Gathered gathered() {
        return gathered;
    }

    /** Returns the collected directives, including the lifecycles of the resources. */
    Directives directions() {
        return gathered.with(lifecycles);
    }

    /**
     * Records the lifecycle of one resource of a block. The settings apply to the block's primary resource, except that
     * {@code ignore_changes} applies to whichever resource the ignored attribute belongs to.
     */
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
                    "Lifecycle not supported",
                    block.block().title() + " creates no resource, so it cannot have a lifecycle block.",
                    place);
        }
        for (Resource resource : asked) {
            guide(block.type(), instance, resource.address());
            SourceRange first = places.putIfAbsent(resource.address(), place);
            if (first == null) {
                resources.put(resource.address(), resource);
            } else {
                problems.error(
                        "Duplicate resource", resource.address() + " is already declared at " + first + ".", place);
            }
        }
        if (!places.containsKey(instance.address())) {
            referredNeeds.put(instance.address(), asked.isEmpty() ? instance.needs() : addresses(asked));
        }
        problems.forEach(evaluation::report);
    }
}
