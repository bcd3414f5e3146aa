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
 * Reads a topology from its files, or again from the sources a saved plan keeps. One reader is for one reading; it
 * collects everything that is wrong and gives a topology only where nothing is.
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
     * @param types every block there is, beside the language's own
     * @param environment the process's environment; {@code SKEP_VAR_name} gives the variable {@code name}
     */
    public TopologyReader(List<BlockType> types, Map<String, String> environment, Diagnostics diagnostics) {
        this.types = List.copyOf(types);
        this.environment = Map.copyOf(environment);
        this.diagnostics = diagnostics;
    }

    /** The files read so far, for showing the lines a diagnostic is about. */
    public List<SourceFile> files() {
        return List.copyOf(files);
    }

    /** The rules that plans of the topology read last must keep. */
    public List<Policy> policies() {
        return policies;
    }

    /** Expressions about the topology read last; empty where nothing was read. */
    public Optional<ExpressionSession> expressions() {
        return expressions;
    }

    /** What was said of each variable whose value a {@code validation} refused, in the topology read last. */
    public SortedMap<String, List<Diagnostic>> refusals() {
        return Collections.unmodifiableSortedMap(refusals);
    }

    /** The variables of the topology read last that have neither a value nor a default, except sensitive ones. */
    public List<UnsetVariable> unsetVariables() {
        return unset;
    }

    /** Expressions about the topology of a folder, or about nothing where there is none. */
    public ExpressionSession expressions(Path folder, Collection<VariableInput> given) {
        TopologyFiles found = new TopologyFiles(files, diagnostics);
        Path absolute = folder(folder);
        Declarations declarations = declarations(found.any(folder));
        ModuleDirectories modules =
                new ModuleDirectories(path -> found.module(absolute.resolve(path), path), this::declarations);
        return evaluation(absolute, declarations, settings(absolute, found, declarations, given), modules, Map.of())
                .expressions();
    }

    /** The topology of a folder or of one file; empty where something is wrong with it. */
    public Optional<Topology> read(Path fileOrFolder, Collection<VariableInput> given) {
        TopologyFiles found = new TopologyFiles(files, diagnostics);
        Path folder = folder(fileOrFolder);
        List<SourceFile> sources = found.documents(fileOrFolder);
        Declarations declarations = declarations(sources);
        ModuleDirectories modules = new ModuleDirectories(path -> found.module(folder.resolve(path), path), this::declarations);
        return topology(folder, sources, declarations, settings(folder, found, declarations, given), modules, Map.of());
    }

    /**
     * The topology of sources that were read before.
     *
     * @param folder the topology's, for the paths of {@code file} and its like
     * @param known variables with the values they had
     * @param given values of the other variables, which are the sensitive ones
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
     * The values of the sensitive variables, in clear, for computing secrets again; those that were not given and have
     * no default are left out. Arguments are those of the other reading.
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

    /** The documents that came from a folder; those of the topology's own have plain names. */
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
