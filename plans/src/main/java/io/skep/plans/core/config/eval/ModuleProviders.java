package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.blocks.ProviderDeclarations;
import io.skep.plans.core.config.blocks.ProviderDeclarations.Requirement;
import io.skep.plans.core.config.blocks.UnloadedType;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Label;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Root;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The provider configurations that one module instance can name: its own, those that its caller passes in, and its caller's
 * defaults. A provider without a {@code provider} block has an empty configuration in the root module.
 */
final class ModuleProviders {
    /** The argument of a {@code module} block that passes configurations in. */
    static final String ARGUMENT = "providers";

    private final Optional<ModuleProviders> caller;
    private final ProviderDeclarations declarations;
    private final ModuleLocation location;
    private final Optional<ProviderCatalog> catalog;
    private final EvaluationState evaluation;
    private final BiFunction<BlockType, Block, BlockInstances> instantiate;
    private final SortedMap<String, Configuration> configurations = new TreeMap<>();

    /** The caller's {@code providers} argument: for each name in this module, the name in the calling module. */
    private final Map<String, String> passed = new HashMap<>();

    private record Configuration(Address address, String source, BlockInstances block) {}

    ModuleProviders(
            Optional<ModuleProviders> caller,
            Declarations module,
            ModuleLocation location,
            Optional<ProviderCatalog> catalog,
            EvaluationState evaluation,
            BiFunction<BlockType, Block, BlockInstances> instantiate) {
        this.caller = caller;
        this.declarations = module.providers();
        this.location = location;
        this.catalog = catalog;
        this.evaluation = evaluation;
        this.instantiate = instantiate;
        declarations
                .configurations()
                .forEach((name, block) -> configure(name, declarations.requirement(name, block.header()), block));
        location.caller()
                .flatMap(block -> block.body().attribute(ARGUMENT))
                .filter(_ -> caller.isPresent() && !module.variables().containsKey(ARGUMENT))
                .ifPresent(this::readPassed);
    }

    /** Returns the module's {@code resource} and {@code data} blocks, by kind and name. */
    SortedMap<String, SortedMap<String, BlockInstances>> blocks() {
        SortedMap<String, SortedMap<String, BlockInstances>> blocks = new TreeMap<>();
        for (ProviderDeclarations.Use use : declarations.uses()) {
            Block block = use.block();
            Requirement required = declarations.requirement(use.provider(), block.header());
            BlockType type = find(use.provider(), required, block.header())
                    .filter(_ -> !use.type().equals(ProviderDeclarations.REMOTE_STATE))
                    .filter(configuration -> !(configuration.block().type() instanceof UnloadedType))
                    .flatMap(configuration -> load(
                            block.header(),
                            found -> found.resource(
                                    required.source(),
                                    required.constraint(),
                                    use.type(),
                                    block.type().equals(Kinds.DATA),
                                    configuration.address())))
                    .orElseGet(() -> new UnloadedType(block.type()));
            blocks.computeIfAbsent(block.type(), _ -> new TreeMap<>())
                    .put(block.labels().getFirst().text(), instantiate.apply(type, block));
        }
        return blocks;
    }

    /**
     * Adds the provider configurations to the assembly. Call this after assembling the child modules: a child that uses
     * a provider without a {@code provider} block adds an empty configuration to the root module.
     */
    void assemble(ResourceAssembly assembly) {
        List.copyOf(configurations.values()).forEach(configuration -> assembly.add(configuration.block()));
    }

    private void readPassed(AttributeSyntax attribute) {
        List<ObjectEntry> entries =
                attribute.expression() instanceof ObjectConstructor object ? object.entries() : List.of();
        entries.forEach(entry -> ProviderDeclarations.readName(entry.key())
                .ifPresent(name ->
                        ProviderDeclarations.readName(entry.value()).ifPresent(outer -> passed.put(name, outer))));
        if (passed.size() < entries.size() || !(attribute.expression() instanceof ObjectConstructor)) {
            evaluation.report(Diagnostic.error(
                    "Invalid attribute",
                    "\"providers\" must map provider configurations, as in providers = { aws = aws.west }.",
                    attribute.range()));
        }
    }

    /**
     * Returns the configuration that a name, such as {@code aws} or {@code aws.west}, refers to. Reports an error and
     * returns empty if there is none, or if it configures a provider with another source.
     *
     * <p>The module's own {@code provider} block comes first, and then a configuration that the caller passes in. A
     * name with an alias must be one of these two. A name without an alias is inherited from the caller, and in the
     * root module it gets an empty configuration.
     */
    private Optional<Configuration> find(String name, Requirement required, SourceRange usedAt) {
        Optional<Configuration> found = Optional.ofNullable(configurations.get(name));
        String outer = passed.get(name);
        if (found.isEmpty() && outer != null) {
            ModuleProviders parent = caller.orElseThrow();
            found = parent.find(
                    outer,
                    parent.declarations.requirement(outer, usedAt),
                    location.caller().orElseThrow().header());
        } else if (found.isEmpty() && name.contains(".")) {
            evaluation.report(Diagnostic.error(
                            "Unknown provider configuration",
                            "There is no provider configuration " + name + ".",
                            usedAt)
                    .withHint(
                            location.isRoot()
                                    ? "Add a provider block with that alias."
                                    : "Pass it in the module block: providers = { " + name + " = ... }."));
        } else if (found.isEmpty()) {
            found = caller.isEmpty()
                    ? Optional.of(configure(
                            name,
                            required,
                            new Block(
                                    Kinds.PROVIDER,
                                    usedAt,
                                    List.of(new Label(name, usedAt)),
                                    new Body(List.of(), List.of(), usedAt),
                                    usedAt,
                                    usedAt)))
                    : caller.get().find(caller.get().nameFor(required), required, usedAt);
        }
        if (found.isPresent() && !found.get().source().equals(required.source())) {
            evaluation.report(Diagnostic.error(
                            "Wrong provider",
                            "This needs the provider " + required.source() + ", but "
                                    + found.get().address() + " configures "
                                    + found.get().source() + ".",
                            usedAt)
                    .withHint("Name the same source in required_providers of both modules."));
            return Optional.empty();
        }
        return found;
    }

    /**
     * Returns this module's name for the provider that a child module requires. The lookup is by source, because two
     * modules may name the same provider differently.
     *
     * <p>If this module does not declare the provider, the name is the source's last part, such as {@code aws}. If that
     * name already stands for another provider here, the name is built from the whole source.
     */
    private String nameFor(Requirement required) {
        String type = ProviderSource.parse(required.source()).type();
        boolean isTaken = declarations.requirements().stream()
                .anyMatch(other -> other.source()
                                .equals(declarations
                                        .requirement(type, required.range())
                                        .source())
                        && !other.source().equals(required.source()));
        return declarations
                .nameOf(required.source())
                .orElse(isTaken ? required.source().replaceAll("[^\\w-]", "-") : type);
    }

    private Configuration configure(String name, Requirement required, Block block) {
        BlockType type = load(required.range(), found -> loadConfiguration(found, required))
                .orElseGet(() -> new UnloadedType(Kinds.PROVIDER));
        Configuration configuration = new Configuration(
                Address.of(Kinds.PROVIDER, name).withModule(location.path()),
                required.source(),
                instantiate.apply(type, block));
        configurations.put(name, configuration);
        return configuration;
    }

    /**
     * Loads the block type of a provider's configuration. If a Docker provider fails to load, the error adds that skep
     * needs none, because the user has probably only assumed that it does.
     */
    private static BlockType loadConfiguration(ProviderCatalog catalog, Requirement required) {
        try {
            return catalog.configuration(required.source(), required.constraint());
        } catch (UserError e) {
            if (!required.source().endsWith("/docker")) {
                throw e;
            }
            throw new UserError(
                    e.getMessage()
                            + " skep needs no provider for Docker: remove it, and write skep's own blocks, such as"
                            + " `service \"web\" { image = \"nginx:1.27\" }` for a docker_service or a docker_container,"
                            + " and network, volume, secret, config and image for the others.",
                    NextStep.of(e));
        }
    }

    private Optional<BlockType> load(SourceRange range, Function<ProviderCatalog, BlockType> loader) {
        try {
            return Optional.of(loader.apply(require(catalog)));
        } catch (UserError e) {
            evaluation.report(unusable(e, range));
            return Optional.empty();
        }
    }

    static ProviderCatalog require(Optional<ProviderCatalog> catalog) {
        return catalog.orElseThrow(() -> new UserError("This command cannot use providers."));
    }

    static Diagnostic unusable(UserError cause, SourceRange range) {
        List<Diagnostic.Extra> extras = new ArrayList<>(NextStep.of(cause));
        extras.add(DiagnosticKind.PROVIDER_UNUSABLE);
        return Diagnostic.error("Cannot use provider", String.valueOf(cause.getMessage()), range)
                .with(extras);
    }

    /**
     * Binds the name {@code data} or {@code resource} in expressions. Its members are the types, such as {@code
     * local_file}. Each member is an object that holds the blocks of that type by name.
     *
     * @param blocks the blocks, keyed by {@code TYPE.NAME}
     */
    record BlocksByType(String noun, SortedMap<String, BlockInstances> blocks) implements Root.Group {
        @Override
        public Collection<String> members() {
            return blocks.keySet().stream()
                    .map(name -> name.substring(0, name.indexOf('.')))
                    .distinct()
                    .toList();
        }

        @Override
        public Optional<Value> member(String type, Optional<Value> accessedKey) {
            Optional<String> selected = accessedKey
                    .flatMap(Conversions::toText)
                    .map(key -> type + "." + key.text())
                    .filter(name -> blocks.containsKey(name));
            TreeMap<String, Value> values = new TreeMap<>();
            blocks.forEach((name, block) -> {
                if (selected.map(name::equals).orElse(name.startsWith(type + "."))) {
                    values.put(name.substring(type.length() + 1), block.referenceValue(Optional.empty()));
                }
            });
            return values.isEmpty() ? Optional.empty() : Optional.of(new Entries(values));
        }
    }
}
