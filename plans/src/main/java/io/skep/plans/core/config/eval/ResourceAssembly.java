package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.blocks.AcceptanceReader;
import io.skep.plans.core.config.eval.DirectivesReader.DirectiveCollector;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.Lifecycle.SkipDestroy;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceRange;
import io.skep.plans.warning.Acceptance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Collects the resources that the block types produce from evaluated blocks, along with their lifecycles and
 * dependencies.
 */
final class ResourceAssembly {

    private final EvaluationState evaluation;
    private final ResourceFactory factory;
    private final AcceptanceReader acceptances;
    private final SortedMap<Address, Resource> resources = new TreeMap<>();
    private final SortedMap<Address, Lifecycle> lifecycles = new TreeMap<>();

    /** For each generated resource, such as a service of a stack, the block instance that generated it. */
    private final SortedMap<Address, Address> generators = new TreeMap<>();

    private final SortedSet<Address> held = new TreeSet<>();
    private final Map<Address, SortedSet<Address>> statedDependencies = new HashMap<>();
    private final DirectiveCollector collector = new DirectiveCollector();
    private final Map<Address, SourceRange> declarationRanges = new HashMap<>();
    /**
     * Maps the address of each block instance that produces no resource with that address to the addresses that its
     * dependents depend on instead. See {@link #resources()}.
     */
    private final Map<Address, SortedSet<Address>> substituteDependencies = new HashMap<>();

    ResourceAssembly(EvaluationState evaluation, ResourceFactory factory) {
        this.evaluation = evaluation;
        this.factory = factory;
        this.acceptances = new AcceptanceReader(evaluation);
    }

    /** Adds the resources of a block, unless the block has errors. */
    void add(BlockInstances block) {
        if (block.block().body().attribute(Acceptance.ARGUMENT).isPresent()) {
            List<Address> declared = Stream.concat(Stream.of(block.type().kind()), block.type().kinds().stream())
                    .distinct()
                    .sorted()
                    .map(block.blockAddress()::as)
                    .toList();
            acceptances.read(block.block(), List.of(block.block().range()), declared);
        }

        evaluation
                .attempt(block.blockAddress(), block::find)
                .ifPresentOrElse(
                        instances -> instances.forEach(
                                instance -> evaluation.attemptAction(instance.address(), () -> add(block, instance))),
                        () -> evaluation.unresolved().add(block.blockAddress()));
    }

    /**
     * Adds the {@code validation} rules of a variable that cannot be checked yet, because they need an unknown value.
     * They become preconditions of every resource that uses the variable.
     */
    void addValidation(Address variable, List<Condition> conditions, SortedSet<Address> dependencies) {
        if (!conditions.isEmpty()) {
            substituteDependencies.put(variable, dependencies);
            lifecycles.put(variable, Lifecycle.NONE.withPreconditions(conditions));
        }
    }

    /**
     * Returns all resources with their dependencies resolved. A dependency on a block that produces no resource, such
     * as an engine profile, is replaced by that block's dependencies. A dependency on a block that produces resources
     * with other addresses, such as a stack, is replaced by all of those resources.
     */
    SortedMap<Address, Resource> resources() {
        TreeMap<Address, Resource> resolved = new TreeMap<>(resources);
        resolved.replaceAll(
                (_, resource) -> hasResolvedDependencies(resource) ? resource : resolveDependencies(resource));
        dropUnresolved(resolved);
        return resolved;
    }

    /**
     * Removes each resource that depends, directly or indirectly, on a block that could not be evaluated. A reference
     * to such a block has already stopped the resource's evaluation. But some dependencies have no reference, such as a
     * resource's dependency on its provider configuration.
     */
    private void dropUnresolved(SortedMap<Address, Resource> all) {
        SortedSet<Address> unresolved = evaluation.unresolved();
        List<Address> dropped = List.copyOf(unresolved);
        while (!dropped.isEmpty()) {
            dropped = all.values().stream()
                    .filter(resource -> resource.dependencies().stream()
                            .anyMatch(dependency -> unresolved.contains(dependency)
                                    || unresolved.contains(dependency.keyed(Optional.empty()))))
                    .map(Resource::address)
                    .toList();
            all.keySet().removeAll(Set.copyOf(dropped));
            unresolved.addAll(dropped);
        }
    }

    /** Returns the resources of the stacks that are held. */
    SortedSet<Address> held() {
        return held;
    }

    AcceptanceReader acceptances() {
        return acceptances;
    }

    /** Returns the collector for the directives of all modules. */
    DirectiveCollector collector() {
        return collector;
    }

    /** Returns the collected directives, including the lifecycles of the resources. */
    Directives directives(
            List<DeclaredBlock> blocks,
            List<Directives.Provisioner> provisioners,
            List<Directives.FormerMove> formerMoves) {
        return collector.toDirectives(lifecycles, blocks, generators, provisioners, formerMoves);
    }

    /**
     * Records the lifecycle of one resource of a block. The settings apply to the block's primary resource, except that
     * {@code ignore_changes} applies to whichever resource the ignored attribute belongs to.
     */
    private void recordLifecycle(BlockInstance instance, Address address, List<List<String>> ignored) {
        Lifecycle lifecycle = instance.lifecycle();
        if (lifecycle.equals(Lifecycle.NONE)) {
            return;
        }
        // An empty path stands for the whole resource.
        boolean ignoresAll = lifecycle.ignoresAll() || ignored.stream().anyMatch(List::isEmpty);
        List<List<String>> paths = ignoresAll ? List.of() : ignored;
        boolean isPrimary = address.equals(instance.address());
        if (isPrimary || ignoresAll || !paths.isEmpty()) {
            lifecycles.put(
                    address,
                    isPrimary
                            ? lifecycle.withIgnored(ignoresAll, paths)
                            : lifecycle.withOnlyIgnored(ignoresAll, paths));
        }
    }

    private static Function<Address, List<List<String>>> ignoredPaths(
            BlockInstances block, BlockInstance instance, EvaluatedBlock evaluated, List<Resource> produced) {
        List<List<String>> entries = instance.lifecycle().ignoredPaths();
        if (block.type() instanceof BlockType.Generating type
                && !evaluated.diagnostics().hasErrors()) {
            Map<Address, List<List<String>>> paths =
                    type.ignoredPaths(evaluated, produced, entries, LifecycleReader.ignoreChangesRange(block.block()));
            return address -> paths.getOrDefault(address, List.of());
        }
        return address -> entries.stream()
                .flatMap(path -> block.type().specPaths(address.kind(), path).stream())
                .toList();
    }

    private static SortedSet<Address> addresses(List<Resource> produced) {
        TreeSet<Address> addresses = new TreeSet<>();
        produced.forEach(resource -> addresses.add(resource.address()));
        return addresses;
    }

    /** Returns the dependencies that a resource's {@code depends_on} or lifecycle names. */
    SortedSet<Address> statedDependencies(Address resource) {
        return statedDependencies.getOrDefault(resource, new TreeSet<>());
    }

    private boolean hasResolvedDependencies(Resource resource) {
        for (Address dependency : resource.dependencies()) {
            if (substituteDependencies.containsKey(dependency)
                    || dependency.is(Kinds.VARIABLE)
                    || dependency.equals(resource.address())) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the resource with its {@link #substituteDependencies} filled in. Also adds the unchecked validation rules
     * of the variables that the resource uses to its preconditions.
     */
    private Resource resolveDependencies(Resource resource) {
        TreeSet<Address> dependencies = new TreeSet<>();
        TreeSet<Address> substituted = new TreeSet<>();
        resource.dependencies().forEach(dependency -> resolveDependency(dependency, dependencies, substituted));
        dependencies.remove(resource.address());
        dependencies.removeIf(dependency ->
                dependency.is(Kinds.VARIABLE) && !evaluation.unresolved().contains(dependency));
        substituted.stream()
                .filter(address -> address.is(Kinds.VARIABLE))
                .forEach(variable -> lifecycles.merge(
                        resource.address(),
                        Objects.requireNonNull(lifecycles.get(variable)),
                        (own, rules) -> own.withPreconditions(rules.preconditions())));
        return resource.withDependencies(dependencies);
    }

    private void resolveDependency(Address dependency, SortedSet<Address> result, SortedSet<Address> visited) {
        SortedSet<Address> substitutes = substituteDependencies.get(dependency);
        if (declarationRanges.containsKey(dependency) || substitutes == null) {
            result.add(dependency);
        } else if (visited.add(dependency)) {
            substitutes.forEach(next -> resolveDependency(next, result, visited));
        }
    }

    private void add(BlockInstances block, BlockInstance instance) {
        SourceRange range = block.block().header();
        ResourceFactory.Product product = factory.create(block.type(), instance, range);
        EvaluatedBlock evaluated = product.block();
        List<Resource> produced = product.resources();
        Diagnostics diagnostics = evaluated.diagnostics();
        boolean isHeld = evaluation.holding(block.type(), instance.address()).isPresent();
        if (isHeld) {
            held.addAll(addresses(produced));
        }
        // Whatever depends on a stack that was never deployed must not go ahead without it.
        if (diagnostics.hasErrors() || (isHeld && produced.isEmpty())) {
            evaluation.unresolved().add(instance.address());
        }
        if (produced.isEmpty()
                && !isHeld
                && !diagnostics.hasErrors()
                && !instance.lifecycle().equals(Lifecycle.NONE)) {
            diagnostics.error(
                    "Lifecycle not supported",
                    block.block().title() + " creates no resource, so it cannot have a lifecycle block.",
                    range);
        }
        Function<Address, List<List<String>>> ignored =
                isHeld ? _ -> List.of() : ignoredPaths(block, instance, evaluated, produced);
        for (Resource resource : produced) {
            recordLifecycle(instance, resource.address(), ignored.apply(resource.address()));
            if (block.type() instanceof BlockType.Generating) {
                generators.put(resource.address(), instance.address());
            }
            SourceRange existing = declarationRanges.putIfAbsent(resource.address(), range);
            if (existing == null) {
                resources.put(
                        resource.address(),
                        LifecycleReader.skipsDestroy(block.block(), block.type())
                                ? resource.withSpec(SkipDestroy.set(resource.spec(), true))
                                : resource);
                statedDependencies.put(resource.address(), instance.stated());
            } else {
                diagnostics.error(
                        "Duplicate resource", resource.address() + " is already declared at " + existing + ".", range);
            }
        }
        if (!declarationRanges.containsKey(instance.address())
                && !diagnostics.hasErrors()
                && !(isHeld && produced.isEmpty())) {
            substituteDependencies.put(
                    instance.address(), produced.isEmpty() ? instance.dependencies() : addresses(produced));
        }
        diagnostics.forEach(evaluation::report);
    }
}
