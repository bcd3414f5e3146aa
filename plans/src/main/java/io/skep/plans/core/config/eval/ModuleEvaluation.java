package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.DeclaredBlock;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.blocks.AddressReader;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.core.config.scope.ValueGroup;
import io.skep.plans.core.config.scope.VariableValue;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.eval.CompositeGroup;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Lazily evaluates the declarations of one directory, either as the root module or as one instance of a child module.
 */
final class ModuleEvaluation {

    /**
     * The context that all modules of a topology share.
     *
     * @param provisioners collects the {@code provisioner} blocks of all modules
     * @param formerMoves collects the {@code moved} blocks of {@linkplain ModuleEvaluation#createStandIn stand-ins}
     * @param factory makes the resources of all modules
     */
    record SharedContext(
            Path directory,
            String workspace,
            List<BlockType> types,
            ModuleDirectories directories,
            Optional<ProviderCatalog> catalog,
            List<Directives.Provisioner> provisioners,
            List<Directives.FormerMove> formerMoves,
            ResourceFactory factory,
            EvaluationState evaluation) {}

    private final SharedContext shared;
    private final ModuleLocation location;
    private final Declarations declarations;
    private final EvaluationState evaluation;
    private final Variables variables;
    private final SortedMap<String, SortedMap<String, BlockInstances>> blocks = new TreeMap<>();
    private final SortedMap<String, ModuleCalls> modules = new TreeMap<>();
    private final SortedMap<String, Lazy<Value>> localValues = new TreeMap<>();
    private final SortedMap<String, Lazy<Value>> outputs;
    private final DependsOn dependsOn;
    private final BlockParts parts;
    private final EphemeralBlocks ephemerals;
    private final ModuleProviders providers;
    private final Scope scope;

    ModuleEvaluation(
            SharedContext shared,
            ModuleLocation location,
            Declarations declarations,
            Map<String, VariableValue> variableValues,
            Optional<ModuleProviders> callerProviders) {
        this.shared = shared;
        this.location = location;
        this.declarations = declarations;
        this.evaluation = shared.evaluation();
        this.variables = new Variables(declarations.variables(), variableValues, location, evaluation);
        this.parts = new BlockParts(blocks, shared.factory());
        this.dependsOn = new DependsOn(blocks, parts, modules, location, this::scope, evaluation);
        this.ephemerals = new EphemeralBlocks(declarations.ephemerals(), location, this::scope, evaluation);
        LifecycleReader lifecycleReader =
                new LifecycleReader(evaluation, addressReader(location), this::instances, parts);
        BiFunction<BlockType, Block, BlockInstances> instantiate = (type, block) -> new BlockInstances(
                type, block, location, this::scope, evaluation, dependsOn, lifecycleReader, shared.types());
        this.providers =
                new ModuleProviders(callerProviders, declarations, location, shared.catalog(), evaluation, instantiate);
        this.scope = Scope.of(createRoots(instantiate));
        this.outputs = new OutputBlocks(location, evaluation, scope, dependsOn).lazyValues(declarations.outputs());
    }

    ModuleLocation location() {
        return location;
    }

    Scope scope() {
        return scope;
    }

    DependsOn dependsOn() {
        return dependsOn;
    }

    Variables variables() {
        return variables;
    }

    ModuleDirectories directories() {
        return shared.directories();
    }

    List<BlockType> types() {
        return shared.types();
    }

    SortedMap<String, ModuleCalls> modules() {
        return modules;
    }

    boolean hasOutput(String name) {
        return outputs.containsKey(name);
    }

    /** Returns the {@code resource} blocks of a type, by name. */
    Map<String, BlockInstances> providerResources(String type) {
        return Kinds.isProviderResource(type) ? blocks.getOrDefault(type, new TreeMap<>()) : Map.of();
    }

    /** Creates the evaluation of a child module. */
    ModuleEvaluation createChild(
            ModuleLocation childLocation, Declarations childDeclarations, Map<String, VariableValue> variableValues) {
        return new ModuleEvaluation(shared, childLocation, childDeclarations, variableValues, Optional.of(providers));
    }

    /**
     * Creates a stand-in: a child that represents any instance of a module that the topology no longer declares, as
     * after a key was removed from {@code for_each}. Such an instance's resources are still in the state, so the
     * planner needs their blocks. A stand-in loads no provider and reports no errors.
     */
    ModuleEvaluation createStandIn(
            ModuleLocation childLocation, Declarations childDeclarations, Map<String, VariableValue> variableValues) {
        EvaluationState silent = evaluation.quiet();
        SharedContext quiet = new SharedContext(
                shared.directory(),
                shared.workspace(),
                shared.types(),
                shared.directories(),
                Optional.empty(),
                shared.provisioners(),
                shared.formerMoves(),
                shared.factory().reportingTo(silent),
                silent);
        return new ModuleEvaluation(quiet, childLocation, childDeclarations, variableValues, Optional.empty());
    }

    FormerInstances formerInstances(Block block, Address address) {
        return new FormerInstances(block, address, scope, declarations.locals());
    }

    /**
     * Returns the blocks of this module and its descendants, the most specific first.
     *
     * @param withInstances false for a {@linkplain #createStandIn stand-in}, whose blocks have no instances
     */
    List<DeclaredBlock> declaredBlocks(boolean withInstances) {
        List<DeclaredBlock> declared = new ArrayList<>();
        for (BlockInstances block : allBlocks()) {
            List<BlockInstance> instances = withInstances
                    ? evaluation.attempt(block.blockAddress(), block::find).orElse(List.of())
                    : List.of();
            declared.addAll(DeclaredBlockReader.read(
                    block, instances, formerInstances(block.block(), block.blockAddress()), evaluation));
        }
        // Like prevent_destroy, a provisioner also applies to module instances that the topology no longer declares, so
        // the provisioners of a stand-in are collected too.
        allBlocks().forEach(block -> shared.provisioners().addAll(block.provisioners()));
        if (!withInstances) {
            new DirectivesReader(
                            evaluation,
                            addressReader(ModuleLocation.ROOT),
                            scope,
                            location,
                            new DirectivesReader.DirectiveCollector())
                    .readMoves(declarations.directives())
                    .forEach(move ->
                            shared.formerMoves().add(new Directives.FormerMove(Address.parse(location.path()), move)));
        }
        modules.values().forEach(calls -> declared.addAll(calls.declaredBlocks(withInstances)));
        return declared;
    }

    /** Evaluates every declaration, so that all errors are reported, and adds the resources to the assembly. */
    void assemble(ResourceAssembly assembly) {
        variables.check(scope, assembly);
        localValues.forEach((name, value) -> evaluation.attempt(location.address("local", name), value::find));
        evaluation.attemptAction(location.address("ephemeral", "block"), ephemerals::check);
        rejectRootOnlyBlocks();
        if (!writtenCountsFit()) {
            return;
        }
        allBlocks().forEach(assembly::add);
        modules.values().forEach(calls -> calls.assemble(assembly));
        providers.assemble(assembly);
        evaluatedOutputs();
        new DirectivesReader(evaluation, addressReader(location), scope, location, assembly.collector())
                .read(declarations.directives(), declarations.checks(), declarations.outputs());
    }

    /** Expands the blocks whose {@code count} is a number, so that too many are refused before the first becomes a resource. */
    private boolean writtenCountsFit() {
        allBlocks().stream()
                .filter(block -> ModuleDirectories.writtenCount(block.block()) > 1)
                .forEach(block -> evaluation.attemptAction(block.blockAddress(), block::find));
        return evaluation.addInstances(0) <= Topology.MAX_INSTANCES;
    }

    /** Returns where the resource blocks of this module and its descendants are written. */
    Stream<SourceRange> blockRanges() {
        Stream<SourceRange> own =
                allBlocks().stream().map(block -> block.block().range());
        return Stream.concat(own, modules.values().stream().flatMap(ModuleCalls::blockRanges));
    }

    private List<BlockInstances> allBlocks() {
        return blocks.values().stream()
                .flatMap(blocksByName -> blocksByName.values().stream())
                .toList();
    }

    private AddressReader addressReader(ModuleLocation base) {
        TreeMap<String, BlockType> byName = new TreeMap<>();
        shared.types().forEach(type -> byName.put(type.name(), type));
        return new AddressReader(byName, base, evaluation);
    }

    private List<Address> instances(Address blockAddress) {
        return blocks.values().stream()
                .flatMap(blocksByName -> Optional.ofNullable(blocksByName.get(blockAddress.name())).stream())
                .filter(block -> block.type().kind().equals(blockAddress.kind())
                        && blockAddress.module().equals(location.path()))
                .flatMap(block -> block.addresses().stream())
                .toList();
    }

    /** Returns the addresses of all resources in this module and its descendants. */
    SortedSet<Address> addresses() {
        TreeSet<Address> addresses = new TreeSet<>();
        allBlocks().forEach(block -> addresses.addAll(block.addresses()));
        modules.values().forEach(calls -> addresses.addAll(calls.addresses()));
        return addresses;
    }

    /** Returns the outputs as one object. If the selected output exists, the object contains only that output. */
    Entries outputs(Optional<String> selected) {
        TreeMap<String, Value> values = new TreeMap<>();
        boolean exists = selected.isPresent() && outputs.containsKey(selected.get());
        outputs.forEach((name, lazy) -> {
            if (!exists || selected.equals(Optional.of(name))) {
                values.put(name, lazy.get());
                lazy.dependencies().forEach(evaluation::addDependency);
            }
        });
        return new Entries(values);
    }

    /** Returns the outputs that were evaluated successfully. */
    SortedMap<String, Value> evaluatedOutputs() {
        TreeMap<String, Value> values = new TreeMap<>();
        outputs.forEach((name, lazy) -> evaluation
                .attempt(location.address("output", name), lazy::find)
                .ifPresent(value -> values.put(name, value)));
        return values;
    }

    private void rejectRootOnlyBlocks() {
        if (location.isRoot()) {
            return;
        }
        declarations.skepBlocks().forEach(this::reportRootOnlyBlock);
        declarations.policies().values().forEach(this::reportRootOnlyBlock);
        shared.types().stream()
                .filter(type -> !type.hasLabel())
                .flatMap(type -> declarations.blocks().getOrDefault(type.name(), new TreeMap<>()).values().stream())
                .forEach(this::reportRootOnlyBlock);
    }

    private void reportRootOnlyBlock(Block block) {
        evaluation.report(Diagnostic.error(
                "Block not allowed in a module",
                "The \"" + block.type() + "\" block applies to the whole topology. Move it to the root module.",
                block.header()));
    }

    private Map<String, Root> createRoots(BiFunction<BlockType, Block, BlockInstances> instantiate) {
        TreeMap<String, Root> roots = new TreeMap<>();
        blocks.putAll(providers.blocks());
        blocks.forEach((kind, blocksByName) -> roots.put(
                kind,
                kind.equals(Kinds.DATA)
                        ? new ModuleProviders.BlocksByType("data source", blocksByName)
                        : new BlockGroup(kind, blocksByName, parts)));
        SortedMap<String, BlockInstances> resources = new TreeMap<>();
        blocks.keySet()
                .forEach(type ->
                        providerResources(type).forEach((name, block) -> resources.put(type + "." + name, block)));
        if (!resources.isEmpty()) {
            roots.put(Kinds.RESOURCE, new ModuleProviders.BlocksByType("resource type", resources));
        }
        roots.put("terraform", new Root.Plain(Entries.NONE.with("workspace", Values.text(shared.workspace()))));
        if (!declarations.ephemerals().isEmpty()) {
            roots.put("ephemeral", ephemerals);
        }
        for (BlockType type : shared.types()) {
            SortedMap<String, BlockInstances> blocksByName = new TreeMap<>();
            declarations
                    .blocks()
                    .getOrDefault(type.name(), new TreeMap<>())
                    .forEach((name, block) -> blocksByName.put(name, instantiate.apply(type, block)));
            blocks.put(type.name(), blocksByName);
            BlockInstances singleton = blocksByName.get(Declarations.SINGLETON_NAME);
            if (type.hasLabel()) {
                BlockGroup group = new BlockGroup(type.name(), blocksByName, parts);
                roots.put(type.name(), type instanceof BlockType.Composite ? new CompositeBlocks(group) : group);
            } else if (singleton != null) {
                roots.put(type.name(), new SingletonBlock(type.name(), singleton));
            }
        }
        declarations.modules().forEach((name, block) -> modules.put(name, new ModuleCalls(block, this, evaluation)));
        roots.put("module", new ModuleGroup(modules));
        roots.put("var", variables.root());
        roots.put("local", createLocals());
        roots.put("path", new Root.Plain(paths()));
        roots.put("skep", new Root.Plain(Entries.NONE.with("workspace", Values.text(shared.workspace()))));
        return roots;
    }

    private ValueGroup createLocals() {
        TreeMap<String, Expression> definitions = new TreeMap<>();
        for (AttributeSyntax local : declarations.locals().values()) {
            definitions.put(local.name(), local.expression());
            localValues.put(
                    local.name(),
                    new Lazy<>(
                            location.qualify("local." + local.name()),
                            local.nameRange(),
                            evaluation,
                            () -> evaluation.evaluate(local.expression(), scope())));
        }
        return new ValueGroup(
                "local value",
                "Define it with locals { NAME = ... }.",
                evaluation,
                localValues,
                definitions,
                _ -> scope());
    }

    /**
     * Returns the {@code path} object. {@code path.module} is relative to the topology's directory, which is where the
     * file functions resolve paths.
     */
    private Entries paths() {
        TreeMap<String, Value> paths = new TreeMap<>();
        paths.put("topology", Values.text(shared.directory().toString()));
        paths.put("cwd", Values.text(shared.directory().toString()));
        paths.put("root", Values.text("."));
        paths.put("module", Values.text(shared.directories().pathOf(location)));
        return new Entries(paths);
    }

    /**
     * Binds the name of a block type, such as {@code host}, in expressions. The members of the
     * group are the blocks by name. Referencing one adds a dependency on its resources.
     */
    private record BlockGroup(String noun, SortedMap<String, BlockInstances> blocks, BlockParts parts)
            implements Root.Group {

        @Override
        public String missing(String name) {
            return Root.Group.super.missing(name) + parts.hintFor(noun, name);
        }

        @Override
        public Collection<String> members() {
            return blocks.keySet();
        }

        @Override
        public Optional<Value> member(String name, Optional<Value> accessedKey) {
            return Optional.ofNullable(blocks.get(name)).map(block -> block.referenceValue(accessedKey));
        }
    }

    /** Like {@link BlockGroup}, for blocks that declare several resources, as a stack declares its services. */
    private record CompositeBlocks(BlockGroup group) implements CompositeGroup {

        @Override
        public String noun() {
            return group.noun();
        }

        @Override
        public Collection<String> members() {
            return group.members();
        }

        @Override
        public Optional<Value> member(String name, Optional<Value> accessedKey) {
            return group.member(name, accessedKey);
        }

        @Override
        public Optional<Value> member(String name, List<Optional<String>> path, SourceRange range) {
            return Optional.ofNullable(group.blocks().get(name))
                    .map(block -> group.parts().referenceValue(block, path, range));
        }
    }

    /**
     * Binds the name of a block type without a label, such as {@code swarm}, in expressions. The members of the group are
     * the attributes of the only block of that type.
     */
    private record SingletonBlock(String type, BlockInstances block) implements Root.Group {

        @Override
        public String noun() {
            return "attribute of " + type;
        }

        /**
         * Returns false, because a user who writes {@code role = manager} has forgotten the quotes. The error must not
         * suggest {@code swarm.manager}.
         */
        @Override
        public boolean hasNamedMembers() {
            return false;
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
}
