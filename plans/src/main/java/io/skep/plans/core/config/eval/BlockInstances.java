package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.blocks.UnloadedType;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.core.config.scope.Unresolved;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.ReferenceFinder;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.FieldHints;
import io.skep.plans.schema.SchemaDecoder;
import io.skep.plans.schema.SchemaDecoder.DecodedBody;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.Acceptance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A top-level block and the instances that its {@code count} or {@code for_each} gives it. The
 * instances are evaluated on first use, such as when another block refers to this one.
 */
final class BlockInstances {

    static final Set<String> META_ARGUMENTS = Set.of("for_each", "count", "depends_on", Acceptance.ARGUMENT);

    private final BlockType type;
    private final Block block;
    private final ModuleLocation location;
    private final Supplier<Scope> scope;
    private final EvaluationState evaluation;
    private final DependsOn dependsOn;
    private final LifecycleReader lifecycleReader;
    private final Lazy<List<BlockInstance>> instances;
    private final Lazy<ReferenceCache> references;
    private final Repetition repetition;
    private final List<BlockType> allTypes;
    /**
     * The instance addresses by key, filled on first use. A linear search would be too slow when thousands of blocks
     * each depend on one of thousands of instances.
     */
    private final Map<String, Address> addressesByKey = new HashMap<>();

    BlockInstances(
            BlockType type,
            Block block,
            ModuleLocation location,
            Supplier<Scope> scope,
            EvaluationState evaluation,
            DependsOn dependsOn,
            LifecycleReader lifecycleReader,
            List<BlockType> allTypes) {
        this.allTypes = allTypes;
        this.lifecycleReader = lifecycleReader;
        this.type = type;
        this.block = block;
        this.location = location;
        this.scope = scope;
        this.evaluation = evaluation;
        this.dependsOn = dependsOn;
        this.repetition = new Repetition(evaluation);
        String title = title();
        this.instances = new Lazy<>(title, block.header(), evaluation, this::evaluateInstances);
        this.references = new Lazy<>(title, block.header(), evaluation, () -> Optional.of(computeReferences()));
    }

    BlockType type() {
        return type;
    }

    Block block() {
        return block;
    }

    /** Returns the block's name for messages, such as {@code host.web}. */
    private String title() {
        return location.qualify(type.hasLabel() ? type.name() + "." + name() : type.name());
    }

    private String name() {
        return block.labels().isEmpty()
                ? Declarations.SINGLETON_NAME
                : block.labels().getFirst().text();
    }

    /** Returns the block's address without a key. */
    Address blockAddress() {
        return Address.of(type.kind(), name()).withModule(location.path());
    }

    /** Returns the instances. Reports errors and returns empty if any instance is invalid. */
    Optional<List<BlockInstance>> find() {
        return instances.find();
    }

    /** Returns the addresses of all instances. Reports errors and throws if the instances cannot be evaluated. */
    List<Address> addresses() {
        List<Address> addresses = new ArrayList<>();
        instances.get().forEach(instance -> addresses.add(instance.address()));
        return addresses;
    }

    /**
     * Returns the address of the instance with the given key, in the syntax of {@link Address#key}. Throws like {@link
     * #addresses}.
     */
    Optional<Address> address(String key) {
        if (addressesByKey.isEmpty()) {
            addresses()
                    .forEach(address ->
                            address.key().ifPresent(instanceKey -> addressesByKey.put(instanceKey, address)));
        }
        return Optional.ofNullable(addressesByKey.get(key));
    }

    /**
     * Returns the value of a reference to this block. Records a dependency on the instance that {@code accessedKey}
     * selects, or else on all instances.
     */
    Value referenceValue(Optional<Value> accessedKey) {
        ReferenceCache resolved = references.get();
        Optional<Address> selected = accessedKey
                .flatMap(Conversions::toText)
                .map(key -> resolved.byKey().get(key.text()));
        if (selected.isPresent()) {
            evaluation.addDependency(selected.get());
        } else {
            addresses().forEach(evaluation::addDependency);
        }
        return resolved.value();
    }

    /** Returns the instances. Throws like {@link #addresses}. */
    List<BlockInstance> all() {
        return instances.get();
    }

    /** Returns whether a reference selects an instance by its key. */
    boolean isRepeated() {
        return repetition.kind(block) != Repetition.RepetitionKind.SINGLE;
    }

    /**
     * Combines a value for each instance into the value of a reference to the whole block: a list
     * for {@code count}, a map for {@code for_each}, and otherwise the single value.
     */
    Value collect(Function<BlockInstance, Entries> valueOf) {
        TreeMap<String, Value> values = new TreeMap<>();
        List<Value> items = new ArrayList<>();
        for (BlockInstance instance : instances.get()) {
            Entries value = valueOf.apply(instance);
            items.add(value);
            instance.address().unquotedKey().ifPresent(key -> values.put(key, value));
        }
        return repetition.kind(block).collect(items, values);
    }

    /** The data that references to this block use, computed once and shared by all of them. */
    private record ReferenceCache(Value value, Map<String, Address> byKey) {}

    private ReferenceCache computeReferences() {
        Map<String, Address> byKey = new HashMap<>();
        addresses().forEach(address -> address.unquotedKey().ifPresent(key -> byKey.put(key, address)));
        return new ReferenceCache(collect(instance -> instance.referenceValue(type)), byKey);
    }

    /** Returns the block's provisioners. */
    List<Directives.Provisioner> provisioners() {
        return block.body().blocks("provisioner").stream()
                .filter(_ -> Kinds.isProviderResource(type.kind()))
                .map(provisioner -> new Directives.Provisioner(
                        blockAddress(),
                        provisioner
                                .body()
                                .attribute("when")
                                .flatMap(when -> LifecycleReader.keyword(when.expression()))
                                .equals(Optional.of("destroy")),
                        provisioner.header()))
                .toList();
    }

    private Optional<List<BlockInstance>> evaluateInstances() {
        // The provider's schema is not available, so the block cannot be decoded.
        if (type instanceof UnloadedType) {
            return Optional.empty();
        }
        try {
            return expand();
        } catch (Unresolved e) {
            validateWithoutInstances();
            throw e;
        }
    }

    /**
     * Evaluates each instance's body, dependencies and lifecycle. Returns empty if any instance is
     * invalid.
     */
    private Optional<List<BlockInstance>> expand() {
        Optional<List<Repetition.Iteration>> iterations = repetition.expand(block, blockAddress(), scope.get());
        if (iterations.isEmpty()) {
            return Optional.empty();
        }
        if (iterations.get().isEmpty()) {
            return validateWithoutInstances() ? Optional.of(List.of()) : Optional.empty();
        }
        SortedSet<Address> explicitDependencies = dependsOn.addresses(block);
        List<BlockInstance> evaluatedInstances = new ArrayList<>();
        boolean valid = true;
        for (Repetition.Iteration iteration : iterations.get()) {
            Diagnostics diagnostics = new Diagnostics();
            AtomicBoolean complete = new AtomicBoolean(true);
            Set<SourceRange> unknown = new HashSet<>();
            Lazy<DecodedBody> body = new Lazy<>(
                    iteration.address().toString(),
                    block.header(),
                    evaluation,
                    () -> Optional.of(decode(
                            bodyOf(iteration.address()),
                            iteration.scope().withValues(type.names()),
                            diagnostics,
                            complete,
                            unknown)));
            Optional<DecodedBody> decoded = body.find();
            diagnostics.forEach(evaluation::report);
            valid &= decoded.isPresent() && complete.get() && !diagnostics.hasErrors();
            // The order matters. Each narrowing below affects only the dependencies that were added
            // before it, so those from depends_on are never dropped.
            TreeSet<Address> dependencies = new TreeSet<>(iteration.dependencies());
            decoded.filter(_ -> type.kind().equals(Kinds.HOST))
                    .ifPresent(values -> keepNamedInModules(dependencies, values));
            dependencies.addAll(body.dependencies());
            decoded.filter(_ -> type.isFromProvider()).ifPresent(values -> keepNamedHosts(dependencies, values));
            dependencies.addAll(explicitDependencies);
            dependencies.addAll(location.dependencies());
            decoded.map(values -> new BlockInstance(
                            iteration.address(), values, unknown, dependencies, explicitDependencies, Lifecycle.NONE))
                    .map(instance -> applyLifecycle(instance, iteration.scope()))
                    .map(instance ->
                            instance.address().is(Kinds.DATA) ? awaiting(instance, explicitDependencies) : instance)
                    .ifPresent(evaluatedInstances::add);
        }
        return valid ? Optional.of(evaluatedInstances) : Optional.empty();
    }

    /**
     * Narrows an instance's host dependencies to the hosts whose outputs it uses, if it uses any. With
     * {@code for_each = host.web}, each instance would otherwise depend on all of those hosts, and could not follow the
     * replacement of just its own host.
     */
    private static void keepNamedHosts(SortedSet<Address> dependencies, DecodedBody body) {
        keepNamed(dependencies, body, address -> address.is(Kinds.HOST));
    }

    /**
     * Narrows the dependencies that {@code count} or {@code for_each} gives a host. If the host's
     * values use providers' resources in other modules, only the used ones among such resources
     * stay dependencies.
     *
     * <p>With {@code count = length(module.node)}, each host would otherwise depend on the VMs of
     * all instances of the module. A change to any one VM would then wait until all of those hosts
     * were drained.
     */
    private void keepNamedInModules(SortedSet<Address> ofRepetition, DecodedBody body) {
        Predicate<Address> isInModule = address -> !address.module().equals(location.path())
                && (Kinds.isProviderResource(address.kind()) || address.is(Kinds.DATA));
        keepNamed(ofRepetition, body, isInModule);
    }

    private static void keepNamed(SortedSet<Address> dependencies, DecodedBody body, Predicate<Address> among) {
        Set<Address> named = Address.originsOf(body.values()).filter(among).collect(Collectors.toSet());
        if (!named.isEmpty()) {
            dependencies.removeIf(among.and(dependency -> !named.contains(dependency)));
        }
    }

    /**
     * Checks the attribute and block names of a block that has no instances, and returns whether they are valid. This
     * reports mistakes before a change to {@code count} or {@code for_each} gives the block instances.
     */
    private boolean validateWithoutInstances() {
        Body body = ownBody();
        if (DynamicBlocks.containsDynamicBlock(body)) {
            return true; // the blocks that a dynamic block generates depend on its values
        }
        Diagnostics diagnostics = new Diagnostics();
        SchemaDecoder.decode(body, type.schema(), place(), META_ARGUMENTS, _ -> Optional.empty(), diagnostics);
        diagnostics.forEach(evaluation::report);
        return !diagnostics.hasErrors();
    }

    /**
     * Returns the instance with its evaluated lifecycle, whose expressions may reference the instance as {@code self}.
     */
    private BlockInstance applyLifecycle(BlockInstance instance, Scope instanceScope) {
        if (!hasLifecycle()) {
            return instance;
        }
        Lazy<Lifecycle> lifecycle = new Lazy<>(
                instance.address() + "." + LifecycleReader.BLOCK_TYPE,
                block.header(),
                evaluation,
                () -> Optional.of(lifecycleReader.read(block, type, instanceScope, instance.referenceValue(type))));
        return lifecycle
                .find()
                .map(evaluated -> instance.withLifecycle(evaluated, lifecycle.dependencies()))
                .orElse(instance);
    }

    /**
     * Returns a data source with a trigger for each dependency whose changes must be applied before
     * the data source is read. Those are the dependencies in {@code depends_on} and those that the
     * block refers to directly. A data source with a {@code lifecycle} block, which holds its
     * conditions, waits for all its dependencies.
     */
    private BlockInstance awaiting(BlockInstance data, SortedSet<Address> explicit) {
        Set<Address> named = references(block.body())
                .filter(reference -> !reference.names().isEmpty())
                .map(reference -> Address.of(reference.root(), reference.names().getFirst())
                        .withModule(location.path()))
                .collect(Collectors.toSet());
        List<Lifecycle.Trigger> triggers = data.dependencies().stream()
                .filter(Lifecycle::canAwait)
                .filter(address -> hasLifecycle() || explicit.contains(address) || named.contains(address.block()))
                .map(address -> new Lifecycle.Trigger(address, /* path= */ ""))
                .toList();
        return data.withLifecycle(data.lifecycle().withTriggers(triggers), new TreeSet<>());
    }

    private static Stream<ReferenceFinder.Reference> references(Body body) {
        return Stream.concat(
                body.attributes().stream()
                        .flatMap(attribute -> ReferenceFinder.findAll(attribute.expression()).stream()),
                body.blocks().stream().flatMap(nested -> references(nested.body())));
    }

    /** Returns the block's title, position and hints, for the decoder's error messages. */
    private SchemaDecoder.Place place() {
        String path = type.isFromProvider() && !Kinds.isProviderResource(type.name())
                ? type.name() + "." + block.labels().getFirst().text().split("\\.", 2)[0]
                : type.name();
        List<BlockType> others = type.isFromProvider() ? List.of() : allTypes;
        return new SchemaDecoder.Place(
                block.title(),
                block.header(),
                FieldHints.forBlock(path, type.schema(), block.body(), () -> BlockType.schemas(others)));
    }

    /** Returns what is evaluated of an instance. The rest of one that is held may need its secrets. */
    private Body bodyOf(Address instance) {
        if (type instanceof BlockType.Generating stack
                && evaluation.holding(type, instance).isPresent()) {
            List<AttributeSyntax> naming = block.body().attributes().stream()
                    .filter(attribute -> stack.namingAttributes().contains(attribute.name()))
                    .toList();
            return new Body(naming, List.of(), block.body().range());
        }
        return ownBody();
    }

    private boolean hasLifecycle() {
        return !block.body().blocks(LifecycleReader.BLOCK_TYPE).isEmpty();
    }

    /**
     * Returns the body without the nested blocks that are not part of the type's schema, such as
     * {@code lifecycle}.
     */
    private Body ownBody() {
        if (block.body().blocks().isEmpty()) {
            return block.body();
        }
        List<Block> blocks = new ArrayList<>(block.body().blocks());
        blocks.removeIf(nested -> nested.type().equals(LifecycleReader.BLOCK_TYPE)
                || (type.isFromProvider() && Set.of("provisioner", "connection").contains(nested.type())));
        return new Body(block.body().attributes(), blocks, block.body().range());
    }

    /**
     * Replaces references to providers' resources with the values that the plan knows so far. One
     * of skep's own blocks can then treat those values as if the user had written them literally.
     *
     * <p>Two kinds of reference are kept. One is a reference within an attribute or block that
     * {@linkplain BlockType#keepsReferences needs references}. The other is a reference to an
     * output of skep's own resources. The planner resolves those, so that a rehearsal can
     * substitute the outputs of its copy of the cluster.
     */
    private Value withProvidersValues(Value value, SourceRange range) {
        if (OpaqueValues.origins(List.of(value)).stream().noneMatch(Value.Origin::isFromProvider)
                || Stream.concat(
                                block.body().attributes().stream()
                                        .filter(attribute -> type.keepsReferences(attribute.name()))
                                        .map(AttributeSyntax::range),
                                block.body().blocks().stream()
                                        .filter(nested -> type.keepsReferences(DynamicBlocks.typeOf(nested)))
                                        .map(Block::range))
                        .anyMatch(kept -> kept.contains(range))) {
            return value;
        }
        return value instanceof Value.Later later
                ? later.origins().stream().allMatch(Value.Origin::isFromProvider)
                        ? evaluation.plannedSoFar(value, range)
                        : value
                : OpaqueValues.mapElements(value, part -> withProvidersValues(part, range));
    }

    /**
     * Evaluates the body of one instance, and decodes it with the type's schema.
     *
     * @param complete is set to false if an expression or a dynamic block cannot be evaluated
     * @param unknown receives the range of each expression whose value has unknown parts
     */
    private DecodedBody decode(
            Body written,
            Scope instanceScope,
            Diagnostics diagnostics,
            AtomicBoolean complete,
            Set<SourceRange> unknown) {
        DynamicBlocks dynamic = new DynamicBlocks(evaluation, type.isFromProvider());
        Body body = dynamic.expand(written, instanceScope);
        complete.compareAndSet(true, dynamic.isComplete());
        return SchemaDecoder.decode(
                body,
                type.schema(),
                place(),
                META_ARGUMENTS,
                expression -> {
                    Optional<Value> value = evaluation
                            .evaluate(expression, dynamic.scope(expression, instanceScope))
                            .map(found ->
                                    type.isFromProvider() ? found : withProvidersValues(found, expression.range()));
                    value.filter(OpaqueValues::containsUnknown).ifPresent(_ -> unknown.add(expression.range()));
                    complete.compareAndSet(true, value.isPresent());
                    return value;
                },
                diagnostics);
    }
}
