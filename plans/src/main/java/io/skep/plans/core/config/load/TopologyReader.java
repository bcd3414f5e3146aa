package io.skep.plans.core.config.load;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.UnsetVariable;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.core.config.eval.ModuleDirectories;
import io.skep.plans.core.config.eval.Policy;
import io.skep.plans.core.config.eval.TopologyEvaluation;
import io.skep.plans.core.config.eval.Variables;
import io.skep.plans.core.config.files.DirectorySiblings;
import io.skep.plans.core.config.files.LocalEnvironment;
import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.config.files.TopologyShapes;
import io.skep.plans.core.config.files.VariableFiles;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Lazy;
import io.skep.plans.core.config.scope.ModuleLocation;
import io.skep.plans.core.config.scope.VariableValue;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.Evaluator;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Loads a topology from its files, or from the sources stored in a saved plan. Use one reader for each load. It
 * collects all diagnostics and returns a topology only if there are no errors.
 */
public final class TopologyReader {

    private final List<BlockType> types;
    private final Map<String, String> environment;
    private final Diagnostics diagnostics;
    private final List<SourceFile> files = new ArrayList<>();
    private List<Policy> policies = List.of();
    private Optional<ExpressionSession> expressions = Optional.empty();
    private SortedMap<String, List<Diagnostic>> refusals = new TreeMap<>();
    private List<UnsetVariable> unset = List.of();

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

    /** Returns the files read so far, so that diagnostics can quote their lines. */
    public List<SourceFile> files() {
        return List.copyOf(files);
    }

    /** Returns the policies of the most recently loaded topology. */
    public List<Policy> policies() {
        return policies;
    }

    /** Returns an expression session for the most recently loaded topology, or empty if none was loaded. */
    public Optional<ExpressionSession> expressions() {
        return expressions;
    }

    /**
     * Returns the errors of failed {@code validation} blocks in the most recently loaded topology, by variable name.
     */
    public SortedMap<String, List<Diagnostic>> refusals() {
        return Collections.unmodifiableSortedMap(refusals);
    }

    /**
     * Returns the non-sensitive variables of the most recently loaded topology that have neither a value nor a default.
     */
    public List<UnsetVariable> unsetVariables() {
        return unset;
    }

    /** Returns an expression session for the topology in a directory, or for an empty topology if there is none. */
    public ExpressionSession expressions(Path folder, Collection<VariableInput> given) {
        TopologyFiles found = new TopologyFiles(files, diagnostics);
        Path absolute = folder(folder);
        Declarations declarations = declarations(found.any(folder));
        ModuleDirectories modules =
                new ModuleDirectories(path -> found.module(absolute.resolve(path), path), this::declarations);
        return evaluation(absolute, declarations, settings(absolute, found, declarations, given), modules, Map.of())
                .expressions();
    }

    /** Loads the topology in a directory or a single file. Returns empty if it has errors. */
    public Optional<Topology> read(Path fileOrFolder, Collection<VariableInput> given) {
        TopologyFiles found = new TopologyFiles(files, diagnostics);
        Path folder = folder(fileOrFolder);
        List<SourceFile> sources = found.documents(fileOrFolder);
        Declarations declarations = declarations(sources);
        ModuleDirectories modules = new ModuleDirectories(path -> found.module(folder.resolve(path), path), this::declarations);
        return topology(folder, sources, declarations, settings(folder, found, declarations, given), modules, Map.of());
    }

    /**
     * Loads a topology from saved sources.
     *
     * @param folder the topology's directory, against which {@code file} and similar functions resolve paths
     * @param known the saved values of variables
     * @param given the inputs for the remaining variables, which are the sensitive ones
     */
    public Optional<Topology> read(
            Path folder, Map<String, String> sources, Map<String, Value> known, Collection<VariableInput> given) {
        List<SourceFile> remembered = remembered(sources);
        List<SourceFile> documents = of("", remembered);
        Declarations declarations = declarations(documents);
        ModuleDirectories modules = new ModuleDirectories(path -> of(path, remembered), this::declarations);
        return topology(folder, documents, declarations, settings(declarations, known, given), modules, sources);
    }

    /**
     * Returns the plaintext values of the sensitive variables, for re-evaluating sensitive expressions. Variables with
     * neither a value nor a default are omitted. The arguments are the same as for loading saved sources.
     */
    public SortedMap<String, Value> sensitive(
            Path folder, Map<String, String> sources, Map<String, Value> known, Collection<VariableInput> given) {
        Declarations declarations = declarations(of("", remembered(sources)));
        Map<String, VariableValue> settings = settings(declarations, known, given);
        EvaluationState evaluation =
                new EvaluationState(new Evaluator(Functions.in(folder)), diagnostics);
        Variables variables = new Variables(declarations.variables(), settings, ModuleLocation.TOP, evaluation);
        TreeMap<String, Value> clear = new TreeMap<>();
        declarations.variables().forEach((name, block) -> {
            boolean has = settings.containsKey(name)
                    || block.body().attribute("default").isPresent();
            Lazy<Value> lazy = variables.values().get(name);
            if (has && lazy != null && variables.sensitive(name)) {
                lazy.find().ifPresent(value -> clear.put(name, OpaqueValues.revealed(value)));
            }
        });
        return clear;
    }

    private Optional<Topology> topology(
            Path folder,
            List<SourceFile> sources,
            Declarations declarations,
            Map<String, VariableValue> settings,
            ModuleDirectories modules,
            Map<String, String> kept) {
        if (sources.isEmpty()) {
            return Optional.empty();
        }
        TopologyEvaluation evaluation = evaluation(folder, declarations, settings, modules, kept);
        Optional<Topology> topology = evaluation.topology(sources);
        policies = evaluation.policies();
        expressions = Optional.of(evaluation.expressions());
        refusals = evaluation.refusals();
        unset = UnsetVariable.among(declarations.variables(), settings.keySet());
        return topology;
    }

    private TopologyEvaluation evaluation(
            Path folder,
            Declarations declarations,
            Map<String, VariableValue> settings,
            ModuleDirectories modules,
            Map<String, String> kept) {
        String workspace = environment.getOrDefault("SKEP_WORKSPACE", StateSettings.DEFAULT_WORKSPACE);
        LocalEnvironment outside = new LocalEnvironment(environment, folder);
        DirectorySiblings beside = new DirectorySiblings(folder, environment, kept, files);
        return new TopologyEvaluation(
                folder, workspace, outside, types, declarations, settings, modules, beside, diagnostics);
    }

    private Declarations declarations(List<SourceFile> sources) {
        DocumentReader reader = new DocumentReader(TopologyShapes.of(types), diagnostics);
        List<Document> documents =
                sources.stream().flatMap(source -> reader.read(source).stream()).toList();
        return new Declarations(types, documents, diagnostics);
    }

    private List<SourceFile> remembered(Map<String, String> sources) {
        List<SourceFile> documents = new TreeMap<>(sources)
                .entrySet().stream()
                        .map(source -> new SourceFile(source.getKey(), source.getValue()))
                        .toList();
        files.addAll(documents);
        return documents;
    }

    /**
     * Returns the source files that belong to a directory. Files in the topology's own directory have no path prefix.
     */
    private static List<SourceFile> of(String folder, List<SourceFile> all) {
        return all.stream()
                .filter(source -> {
                    int slash = source.name().lastIndexOf('/');
                    return (slash < 0 ? "" : source.name().substring(0, slash)).equals(folder);
                })
                .toList();
    }

    private Map<String, VariableValue> settings(
            Path folder, TopologyFiles found, Declarations declarations, Collection<VariableInput> given) {
        VariableFiles variables = new VariableFiles(declarations, found, diagnostics);
        variables.addEnvironment(environment);
        variables.addFolder(folder);
        variables.addGiven(given);
        return variables.settings();
    }

    private Map<String, VariableValue> settings(
            Declarations declarations, Map<String, Value> known, Collection<VariableInput> given) {
        VariableFiles variables = new VariableFiles(declarations, new TopologyFiles(files, diagnostics), diagnostics);
        variables.addEnvironment(environment);
        variables.addGiven(given);
        Map<String, VariableValue> settings = new TreeMap<>(variables.settings());
        known.forEach((name, value) -> settings.put(name, new VariableValue.Known(value)));
        return settings;
    }

    private static Path folder(Path fileOrFolder) {
        Path absolute = fileOrFolder.toAbsolutePath().normalize();
        Path parent = absolute.getParent();
        return Files.isDirectory(absolute) || parent == null ? absolute : parent;
    }
}
