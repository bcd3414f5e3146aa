package io.skep.plans.core.config.load;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluationStatus;
import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.UnsetVariable;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.eval.ModuleDirectories;
import io.skep.plans.core.config.eval.TopologyEvaluation;
import io.skep.plans.core.config.eval.Variables;
import io.skep.plans.core.config.eval.expression.ExpressionSession;
import io.skep.plans.core.config.eval.expression.Policy;
import io.skep.plans.core.config.files.LocalEnvironment;
import io.skep.plans.core.config.files.OtherToolsFormats;
import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.config.files.TopologyShapes;
import io.skep.plans.core.config.files.VariableValueCollector;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Holding;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.core.config.scope.PlannedValues;
import io.skep.plans.core.config.scope.VariableValue;
import io.skep.plans.core.config.source.ModuleCache;
import io.skep.plans.core.config.source.ModuleSources;
import io.skep.plans.core.config.source.TerraformModules;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.eval.SensitiveValues;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.topology.WorkspaceFiles;
import io.skep.plans.warning.Acceptance;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Loads a topology from its files, or from the sources stored in a saved plan. Use one reader for each load. It
 * collects all diagnostics and returns a topology only if there are no errors.
 */
public final class TopologyReader {

    private final List<BlockType> types;
    private final Map<String, String> environment;
    private final Diagnostics diagnostics;
    private final List<SourceFile> files = new ArrayList<>();
    private final SortedMap<String, List<String>> requiredProviders = new TreeMap<>();
    private Optional<ProviderCatalog> catalog = Optional.empty();
    private Optional<Supplier<Holding>> holding = Optional.empty();
    private List<Policy> policies = List.of();
    private List<Acceptance> acceptances = List.of();
    private SensitiveValues sensitiveValues = new SensitiveValues();
    private Optional<ExpressionSession> expressionSession = Optional.empty();
    private SortedMap<String, List<Diagnostic>> validationErrors = new TreeMap<>();
    private List<UnsetVariable> unsetVariables = List.of();
    private Map<String, VariableValue> providedValues = Map.of();
    private Map<String, Block> declaredVariables = Map.of();
    private final List<Path> secretFiles = new ArrayList<>();

    /** The number of diagnostics after the first evaluation. The caller shows those, so later evaluations omit them. */
    private int shownCount;

    /**
     * Creates a reader.
     *
     * @param types all block types other than the language's built-in ones
     * @param environment the process environment; {@code SKEP_VAR_name} sets the variable {@code name}
     */
    public TopologyReader(List<BlockType> types, Map<String, String> environment, Diagnostics diagnostics) {
        this.types = List.copyOf(types);
        this.environment = Map.copyOf(environment);
        this.diagnostics = diagnostics;
    }

    /** Lets the topology use providers, and returns this reader. */
    public TopologyReader withProviders(ProviderCatalog providers) {
        catalog = Optional.of(providers);
        return this;
    }

    /**
     * Lets the state stand in for what is not needed, and returns this reader. A plan asks the supplier again once it has the
     * lock, because another run may have changed the state since.
     */
    public TopologyReader holding(Supplier<Holding> rest) {
        holding = Optional.of(rest);
        return this;
    }

    /**
     * Returns the version constraints on providers in all modules that were read, by provider source. An empty
     * constraint allows any version.
     */
    public SortedMap<String, List<String>> requiredProviders() {
        return Collections.unmodifiableSortedMap(requiredProviders);
    }

    /** Returns the files read so far, so that diagnostics can quote their lines. */
    public List<SourceFile> files() {
        return List.copyOf(files);
    }

    /** Returns the sensitive values of the most recently loaded topology, even if it has errors. */
    public SensitiveValues sensitiveValues() {
        return sensitiveValues;
    }

    /** Returns the warnings that the most recently loaded topology accepts. */
    public List<Acceptance> acceptances() {
        return acceptances;
    }

    /** Returns the policies of the most recently loaded topology. */
    public List<Policy> policies() {
        return policies;
    }

    /** Returns an expression session for the most recently loaded topology, or empty if none was loaded. */
    public Optional<ExpressionSession> expressionSession() {
        return expressionSession;
    }

    /**
     * Returns the errors of failed {@code validation} blocks in the most recently loaded topology, by variable name.
     */
    public SortedMap<String, List<Diagnostic>> validationErrors() {
        return Collections.unmodifiableSortedMap(validationErrors);
    }

    /**
     * Returns the non-sensitive variables of the most recently loaded topology that have neither a value nor a default.
     */
    public List<UnsetVariable> unsetVariables() {
        return unsetVariables;
    }

    /** Returns the values that the files, the environment and the inputs gave to the variables, by name. */
    public Map<String, VariableValue> providedValues() {
        return providedValues;
    }

    /** Returns whether one of the {@link #providedValues} is for a sensitive variable. */
    public boolean isSensitive(String variable) {
        Block declaration = declaredVariables.get(variable);
        return declaration != null && UnsetVariable.mayBeSensitive(declaration);
    }

    /**
     * Returns an expression session for the topology in a directory, or for an empty topology if there is none.
     *
     * @param values replaces the unknown parts of a value with what is known about them
     */
    public ExpressionSession expressionSession(
            Path directory, Collection<VariableInput> inputs, UnaryOperator<Value> values) {
        TopologyFiles topologyFiles = new TopologyFiles(types, files, diagnostics);
        Path absolutePath = directoryOf(directory);
        Declarations declarations = parseDeclarations(topologyFiles.readIfPresent(directory));
        return evaluations(
                        absolutePath,
                        declarations,
                        collectVariableValues(absolutePath, topologyFiles, declarations, inputs),
                        path -> topologyFiles.readModule(absolutePath, path))
                .create(new PlannedValues(Optional.of(values)), diagnostics)
                .expressionSession();
    }

    /** Loads the topology in a directory or a single file. Returns empty if it has errors. */
    public Optional<Topology> read(Path fileOrDirectory, Collection<VariableInput> inputs) {
        TopologyFiles topologyFiles = new TopologyFiles(types, files, diagnostics);
        Path directory = directoryOf(fileOrDirectory);
        List<SourceFile> sources = topologyFiles.readTopology(fileOrDirectory);
        secretFiles.addAll(new StateSettingsReader(types, environment).passphraseFiles(directory, sources, inputs));
        Declarations declarations = parseDeclarations(sources);
        return evaluate(
                directory,
                sources,
                declarations,
                collectVariableValues(directory, topologyFiles, declarations, inputs),
                path -> topologyFiles.readModule(directory, path));
    }

    /**
     * Reads the topology in a directory and every module that it calls, without evaluating anything. Returns whether
     * there is a topology and no error was found.
     */
    public boolean readModules(Path directory, ModuleSources sources) {
        TopologyFiles topologyFiles = new TopologyFiles(types, files, diagnostics);
        List<SourceFile> root = topologyFiles.readIfPresent(directory);
        new ModuleDirectories(sources, path -> topologyFiles.readModule(directory, path), this::parseDeclarations)
                .readAll("", parseDeclarations(root), diagnostics::add);
        return !root.isEmpty() && !diagnostics.hasErrors();
    }

    /** Like {@link #readModules(Path, ModuleSources)}, with the modules that {@code skep init} has fetched. */
    public boolean readModules(Path directory) {
        return readModules(
                directory,
                ModuleSources.pinned(
                        new ReferencedFiles(directory, environment, files), new ModuleCache(directory)::isIntact));
    }

    /**
     * Returns the plaintext values of the sensitive variables, for re-evaluating sensitive expressions. Variables with
     * neither a value nor a default are omitted.
     *
     * @param directory the topology's directory, against which {@code file} and similar functions resolve paths
     * @param savedValues the values of the variables that are not sensitive
     */
    public SortedMap<String, Value> readSensitiveVariables(
            Path directory,
            Map<String, String> sources,
            Map<String, Value> savedValues,
            Collection<VariableInput> inputs) {
        Declarations declarations = parseDeclarations(rootFiles(registerSources(sources)));
        Map<String, VariableValue> variableValues = collectVariableValues(directory, declarations, savedValues, inputs);
        EvaluationState evaluation = new EvaluationState(new Evaluator(Functions.in(directory)), diagnostics);
        Variables variables = new Variables(declarations.variables(), variableValues, ModuleLocation.ROOT, evaluation);
        TreeMap<String, Value> plaintext = new TreeMap<>();
        declarations.variables().forEach((name, block) -> {
            boolean hasValue = variableValues.containsKey(name)
                    || block.body().attribute("default").isPresent();
            Lazy<Value> lazy = variables.values().get(name);
            if (hasValue && lazy != null && variables.isSensitive(name)) {
                lazy.find().ifPresent(value -> plaintext.put(name, OpaqueValues.reveal(value)));
            }
        });
        return plaintext;
    }

    private Optional<Topology> evaluate(
            Path directory,
            List<SourceFile> sources,
            Declarations declarations,
            Map<String, VariableValue> variableValues,
            Function<String, List<SourceFile>> modules) {
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        Evaluations evaluations = evaluations(directory, declarations, variableValues, modules);
        unsetVariables = UnsetVariable.findAll(declarations.variables(), variableValues.keySet());
        Topology first = evaluate(evaluations, sources, new PlannedValues(Optional.empty()), diagnostics);
        shownCount = diagnostics.list().size();
        return Optional.of(first).filter(_ -> !diagnostics.hasErrors());
    }

    private Topology evaluate(
            Evaluations evaluations, List<SourceFile> sources, PlannedValues values, Diagnostics found) {
        TopologyEvaluation evaluation = evaluations.create(values, found);
        Optional<Holding> used = holding.map(Supplier::get);
        used.ifPresent(evaluation::hold);
        Function<UnaryOperator<Value>, Topology> evaluateAgain = others -> {
            Diagnostics later = new Diagnostics();
            Topology again = evaluate(evaluations, sources, values.next(others), later);
            // A module is parsed only once, by the first evaluation that reaches it, and its syntax errors go to the
            // reader's own diagnostics. Copy those that are new, so that every later evaluation reports them.
            diagnostics.list().stream().skip(shownCount).forEach(later::add);
            return again.with(again.evaluation().withDiagnostics(later.list()));
        };
        Topology topology = evaluation.evaluate(sources, evaluateAgain);
        policies = evaluation.policies();
        acceptances = evaluation.acceptances();
        sensitiveValues = evaluation.sensitiveValues();
        expressionSession = Optional.of(evaluation.expressionSession());
        validationErrors = evaluation.validationErrors();
        if (used.isEmpty()) {
            return topology;
        }
        EvaluationStatus status = topology.evaluation();
        return topology.with(new EvaluationStatus(
                status.unresolved(),
                status.diagnostics(),
                others -> (!values.wereAsked() || values.agreeWith(others))
                        && used.get()
                                .resources()
                                .equals(holding.orElseThrow().get().resources()),
                evaluateAgain));
    }

    /**
     * Creates the repeated evaluations of one topology. They share the files and program outputs that have been read,
     * so that all of them see the same inputs.
     */
    @FunctionalInterface
    private interface Evaluations {
        TopologyEvaluation create(PlannedValues values, Diagnostics diagnostics);
    }

    private Evaluations evaluations(
            Path directory,
            Declarations declarations,
            Map<String, VariableValue> variableValues,
            Function<String, List<SourceFile>> modules) {
        String workspace = environment.getOrDefault("SKEP_WORKSPACE", StateSettings.DEFAULT_WORKSPACE);
        ReferencedFiles referencedFiles =
                new ReferencedFiles(directory, environment, files).withSecretFiles(secretFiles);
        Functions functions =
                Functions.in(directory, new LocalEnvironment(environment, directory, referencedFiles::noteRead));
        ModuleSources sources = ModuleSources.pinned(referencedFiles, new ModuleCache(directory)::isIntact);
        ModuleDirectories directories = new ModuleDirectories(sources, modules, this::parseDeclarations);
        if (declarations.isTerraformRoot()) {
            directories.add(TerraformModules.read(directory));
        }
        return (values, found) -> new TopologyEvaluation(
                directory,
                workspace,
                functions,
                types,
                declarations,
                variableValues,
                directories,
                referencedFiles,
                catalog,
                values,
                found);
    }

    private Declarations parseDeclarations(List<SourceFile> sources) {
        BlockShapes shapes = TopologyShapes.of(types);
        List<Document> documents = sources.stream()
                .flatMap(source -> OtherToolsFormats.parse(source, shapes, diagnostics).stream())
                .toList();
        Declarations declarations = new Declarations(types, documents, diagnostics);
        declarations
                .providers()
                .requirements()
                .forEach(required -> requiredProviders.merge(
                        required.source(),
                        List.of(required.constraint()),
                        (first, second) -> Stream.concat(first.stream(), second.stream())
                                .distinct()
                                .toList()));
        return declarations;
    }

    private List<SourceFile> registerSources(Map<String, String> sources) {
        List<SourceFile> documents = new TreeMap<>(sources)
                .entrySet().stream()
                        .map(source -> new SourceFile(source.getKey(), source.getValue()))
                        .toList();
        files.addAll(documents);
        return documents;
    }

    /** Returns the source files in the topology's own directory, whose names have no path prefix. */
    private static List<SourceFile> rootFiles(List<SourceFile> sources) {
        return sources.stream().filter(source -> !source.name().contains("/")).toList();
    }

    private Map<String, VariableValue> collectVariableValues(
            Path directory, TopologyFiles topologyFiles, Declarations declarations, Collection<VariableInput> inputs) {
        VariableValueCollector valueCollector = new VariableValueCollector(declarations, topologyFiles, diagnostics);
        valueCollector.addEnvironment(environment);
        valueCollector.addDirectory(directory, WorkspaceFiles.in(environment));
        valueCollector.addInputs(inputs);
        secretFiles.addAll(valueCollector.filesRead());
        providedValues = Map.copyOf(valueCollector.values());
        declaredVariables = declarations.variables();
        return valueCollector.values();
    }

    private Map<String, VariableValue> collectVariableValues(
            Path directory,
            Declarations declarations,
            Map<String, Value> savedValues,
            Collection<VariableInput> inputs) {
        VariableValueCollector valueCollector =
                new VariableValueCollector(declarations, new TopologyFiles(types, files, diagnostics), diagnostics);
        valueCollector.addEnvironment(environment);
        valueCollector.addTerraformFiles(directory);
        valueCollector.addInputs(inputs);
        Map<String, VariableValue> variableValues = new TreeMap<>(valueCollector.values());
        savedValues.forEach((name, value) -> variableValues.put(name, new VariableValue.Saved(value)));
        return variableValues;
    }

    private static Path directoryOf(Path fileOrDirectory) {
        Path absolutePath = fileOrDirectory.toAbsolutePath().normalize();
        Path parent = absolutePath.getParent();
        return Inspection.isDirectory(absolutePath) || parent == null ? absolutePath : parent;
    }
}
