package io.skep.cli.context;

import io.skep.cli.components.Components;
import io.skep.cli.warning.WarningSelection;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.EvaluationStatus;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.eval.expression.Policy;
import io.skep.plans.core.config.files.LocalEnvironment;
import io.skep.plans.core.config.files.MisnamedFiles;
import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.config.scope.Holding;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.secret.MountedFiles;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.Planner;
import io.skep.plans.core.plan.StoredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.TopologySources;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observations;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.Wording;
import io.skep.plans.text.eval.function.Outside;
import io.skep.plans.text.value.Value;
import io.skep.plans.topology.WorkspaceFiles;
import io.skep.plans.warning.ProviderWarnings;
import io.skep.plans.warning.TopologyWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of reading a topology, including its diagnostics.
 *
 * @param topology the topology, or empty if there are errors
 * @param problems the errors and warnings
 * @param resolver computes the topology's sensitive and deferred values
 * @param reader the reader that loaded it, for further queries
 * @param isFromState whether the topology was built from the state, because it could not be read
 */
public record LoadedTopology(
        Optional<Topology> topology,
        List<Diagnostic> problems,
        ValueResolver resolver,
        TopologyReader reader,
        boolean isFromState) {

    LoadedTopology(
            Optional<Topology> topology, List<Diagnostic> problems, ValueResolver resolver, TopologyReader reader) {
        this(topology, problems, resolver, reader, /* isFromState= */ false);
    }

    /** Reads the topology with the given variable values. Later values take precedence. */
    public static LoadedTopology read(SkepCommand skep, Components components, List<VariableInput> inputs) {
        return read(skep, components, inputs, Optional.empty());
    }

    /** Reads the topology, and lets the state stand in for what is not needed. */
    static LoadedTopology read(
            SkepCommand skep, Components components, List<VariableInput> inputs, Optional<Supplier<Holding>> holding) {
        Diagnostics problems = new Diagnostics();
        TopologyReader reader = new TopologyReader(components.blocks(), skep.environment(), problems)
                .withProviders(skep.providerCatalog());
        holding.ifPresent(reader::holding);
        MisnamedFiles.ofVariables(LocalDirectory.list(skep.directory()), inputs, WorkspaceFiles.in(skep.environment()))
                .forEach(problems::add);
        Optional<Topology> topology = reader.read(skep.directory(), inputs)
                .filter(_ -> !problems.hasErrors())
                .map(declared -> declared.map(each -> derive(each, skep, components, reader)));
        topology.ifPresentOrElse(
                // Add the evaluation's diagnostics. Skip errors about values that resources have yet to produce,
                // because planning may supply those values.
                found -> found.evaluation().diagnostics().stream()
                        .filter(diagnostic ->
                                EvaluationStatus.Awaits.in(diagnostic).findAny().isEmpty())
                        .forEach(problems::add),
                // Even an invalid topology has sensitive values, which its error messages must not show.
                () -> new TopologySecrets(skep.context()).learn(reader.sensitiveValues(), Optional.empty()));
        // Remove the diagnostics collected so far from the topology's evaluation, so that none is reported twice.
        List<Diagnostic> shown = problems.list();
        topology = topology.filter(_ -> !problems.hasErrors())
                .map(found -> found.map(each -> each.with(each.evaluation()
                        .withDiagnostics(each.evaluation().diagnostics().stream()
                                .filter(diagnostic -> !shown.contains(diagnostic))
                                .toList()))));
        ValueResolver resolver = topology.map(
                        parsed -> resolver(skep, components, parsed.sources(), parsed.variables(), inputs))
                .orElse((_, _) -> Optional.empty());
        return new LoadedTopology(topology, problems.list(), resolver, reader);
    }

    /**
     * Adds the configuration that skep's components derive from the declared resources. If some blocks could not be
     * evaluated, the derivation sees only part of the topology, so its diagnostics could be wrong and are dropped.
     */
    private static Topology derive(Topology declared, SkepCommand skep, Components components, TopologyReader reader) {
        Diagnostics found = new Diagnostics();
        Topology topology = components.withDerivedConfiguration(declared, found);
        new TopologySecrets(skep.context()).learn(reader.sensitiveValues(), Optional.of(topology));
        EvaluationStatus evaluation = topology.evaluation();
        return evaluation.isComplete()
                ? topology.with(evaluation.withDiagnostics(
                        Stream.concat(evaluation.diagnostics().stream(), found.list().stream())
                                .toList()))
                : topology;
    }

    /** Returns the policies of the latest evaluation. */
    public List<Policy> policies() {
        return isFromState ? List.of() : reader.policies();
    }

    /** Returns the source files that have been read. */
    public List<SourceFile> files() {
        return reader.files();
    }

    /** Returns a copy that is evaluated with the state's values. The state is loaded only if the topology needs any. */
    public LoadedTopology withValuesOf(Supplier<Optional<State>> state, Components components) {
        return new LoadedTopology(
                topology.map(found -> StoredValues.evaluate(
                        found,
                        () -> state.get().orElseGet(() -> State.empty(/* lineage= */ "", found.name())),
                        components.types(),
                        resolver)),
                problems,
                resolver,
                reader);
    }

    /**
     * Reads the data sources and returns a copy that is evaluated with their current results. If the state's values
     * were enough to evaluate every block, reads nothing and returns this object.
     */
    public LoadedTopology withCurrentData(
            Supplier<Optional<State>> state, Components components, Supplier<OperationContext> context)
            throws InterruptedException {
        if (leftOut().isEmpty()) {
            return this;
        }
        Topology partial = topology.orElseThrow();
        State current = StoredValues.withCurrentData(
                partial,
                state.get().orElseGet(() -> State.empty(/* lineage= */ "", partial.name())),
                /* fallsBackToState= */ true,
                context.get());
        return withValuesOf(() -> Optional.of(current), components);
    }

    /** Returns the blocks and modules that could not be evaluated. */
    public List<Address> leftOut() {
        return topology.stream()
                .flatMap(found -> found.evaluation().unresolved().stream())
                .filter(address -> !List.of("local", "output", Kinds.VARIABLE).contains(address.kind()))
                .toList();
    }

    /** Returns a warning if blocks are left out, for a command that makes no plan. */
    public List<Diagnostic> leftOutWarning() {
        return leftOut().isEmpty()
                ? List.of()
                : List.of(TopologyWarnings.BLOCKS_LEFT_OUT.about(
                        leftOut(),
                        "These depend on values that only a plan or an apply gives: " + Wording.list(leftOut(), 5)
                                + "."));
    }

    /** Returns the filter that hides the warnings that the topology accepts, as of its latest evaluation. */
    public WarningSelection warningSelection() {
        return new WarningSelection(reader.acceptances());
    }

    /**
     * Returns the diagnostics that a command shows if it makes no plan. They are selected from the {@link #problems}
     * and the {@link #leftOutWarning}.
     */
    public List<Diagnostic> problemsWithoutPlan() {
        return topology.isEmpty()
                ? warningSelection().unaccepted(problems)
                : warningSelection()
                        .withoutPlan(Stream.concat(problems.stream(), leftOutWarning().stream())
                                .toList());
    }

    /** Returns a copy whose resolver computes nothing, so that unknown values stay unknown during planning. */
    public LoadedTopology withoutResolver() {
        return new LoadedTopology(topology, problems, (_, _) -> Optional.empty(), reader);
    }

    /** Returns whether reading the topology failed because a provider's schema could not be loaded. */
    public boolean lacksProvider() {
        return problems.stream().anyMatch(DiagnosticKind.PROVIDER_UNUSABLE::matches);
    }

    /** Returns whether variables, the environment, programs or files gave no value. Other errors may follow from that. */
    public boolean lacksValues() {
        return problems.stream().anyMatch(problem -> problem.isError() && isMissingInput(problem));
    }

    /** Returns the diagnostics that name a missing value, whether or not the state stands in for it. */
    public List<Diagnostic> missingValues() {
        return problems.stream()
                .filter(problem -> (problem.isError() && isMissingInput(problem))
                        || TopologyWarnings.VARIABLE_NOT_SET.matches(problem))
                .toList();
    }

    static boolean isMissingInput(Diagnostic problem) {
        return isUnsetValue(problem) || problem.summary().equals(Outside.NO_SUCH_FILE);
    }

    static boolean isUnsetValue(Diagnostic problem) {
        return DiagnosticKind.VARIABLE_NOT_SET.matches(problem)
                || LocalEnvironment.UNAVAILABLE.contains(problem.summary());
    }

    /** Returns a copy that does not say for which missing values the state stands in. */
    public LoadedTopology withoutWarningsOfValues() {
        List<Diagnostic> others = problems.stream()
                .filter(problem -> !TopologyWarnings.VARIABLE_NOT_SET.matches(problem))
                .filter(problem -> !TopologyWarnings.BLOCKS_LEFT_OUT.matches(problem))
                .toList();
        return new LoadedTopology(topology, others, resolver, reader, isFromState);
    }

    /**
     * Returns a copy whose topology is built from the state's resources and must not be planned. Errors about unusable
     * providers become warnings, those about missing values become one, and all other diagnostics are dropped.
     *
     * @throws UserError if a host's login needs a sensitive variable that is not set
     */
    public LoadedTopology withState(State state, SkepCommand skep, List<VariableInput> inputs) {
        SortedMap<String, String> sources = new TreeMap<>();
        files().stream()
                .filter(file -> file.name().endsWith(".hcl") || !file.name().contains("/"))
                .forEach(file -> sources.put(file.name(), file.text()));
        ValueResolver ofSources = resolver(skep, skep.context().components().get(), sources, Map.of(), inputs);
        StoredTopology stored = new StoredTopology(state);
        stored.requireLogins(ofSources);
        return new LoadedTopology(
                Optional.of(stored.toTopology(sources)),
                StoredTopology.warningsFor(problems),
                ofSources,
                reader,
                /* isFromState= */ true);
    }

    /** Returns the sources, for showing the lines that diagnostics refer to. */
    public Sources sources() {
        return new TopologySources(files());
    }

    /**
     * Returns a resolver that recomputes a saved plan's sensitive values from the sources in the plan and the sensitive
     * variables passed to the current command.
     *
     * <p>A saved plan is applied as is, so an undeclared or invalid variable does not matter. If the plan needs its value,
     * the apply says that it is missing.
     */
    public static ValueResolver resolver(
            Plan plan, SkepCommand skep, Components components, List<VariableInput> inputs) {
        SortedMap<String, Value> secrets = new TreeMap<>();
        if (plan.sources().values().stream()
                .anyMatch(text -> text.contains("sensitive") || text.contains("ephemeral"))) {
            secrets.putAll(readSensitiveVariables(
                    skep, components, plan.sources(), plan.variables(), inputs, new Diagnostics()));
        }
        ValueResolver resolver = MountedFiles.resolver(plan.sources(), skep.resolver(() -> secrets));
        new TopologySecrets(skep.context()).learn(plan, secrets.values(), resolver);
        return resolver;
    }

    /**
     * Returns {@link #problems} plus those that only planning against an empty state reveals, such as a dependency
     * cycle.
     */
    public List<Diagnostic> allProblems(Components components) {
        if (topology.isEmpty() || !topology.get().evaluation().isComplete()) {
            return Stream.concat(problems.stream(), leftOutWarning().stream()).toList();
        }
        State emptyState = State.empty(/* lineage= */ "", topology.get().name());
        List<Diagnostic> all = new ArrayList<>(problems);
        new Planner(components.types(), components.rules(), resolver, new SecretDigest(""))
                .plan(withoutImports(topology.get()), emptyState, Observations.NONE, PlanOptions.DEFAULT)
                .diagnostics()
                .forEach(problem -> all.add(
                        DiagnosticKind.PROVISIONER.matches(problem)
                                ? ProviderWarnings.PROVISIONER_NOT_SUPPORTED.insteadOf(problem)
                                : problem));
        return all;
    }

    /**
     * Removes the imports of declared resources, so that those resources are checked as new ones. Validation contacts
     * no host, so it cannot look up the objects to import. An import whose target is not declared is kept, so that the
     * planner rejects it.
     */
    private static Topology withoutImports(Topology topology) {
        SortedMap<Address, Directives.Import> undeclared =
                new TreeMap<>(topology.directives().imports());
        undeclared.keySet().removeAll(topology.resources().keySet());
        return topology.with(topology.directives().withImports(undeclared));
    }

    /** Returns a summary such as {@code It has 3 hosts, 1 network and 2 services.} */
    public String summary() {
        SortedMap<String, Long> counts = topology.map(Topology::resources).orElseGet(TreeMap::new).keySet().stream()
                .map(Address::kind)
                .filter(kind -> !kind.equals(Kinds.PROVIDER))
                .collect(Collectors.groupingBy(
                        kind -> kind.equals(Kinds.DATA)
                                ? "data source"
                                : Kinds.isProviderResource(kind) ? "provider resource" : kind,
                        TreeMap::new,
                        Collectors.counting()));
        if (counts.isEmpty()) {
            return "It declares no resources.";
        }
        StringJoiner list = new StringJoiner(", ", "It has ", ".");
        counts.forEach((kind, count) -> list.add(Wording.count(count, kind)));
        return list.toString();
    }

    private static ValueResolver resolver(
            SkepCommand skep,
            Components components,
            Map<String, String> sources,
            Map<String, Value> savedValues,
            Collection<VariableInput> commandLineInputs) {
        Diagnostics alreadyReported = new Diagnostics(); // reported when the topology was read
        return skep.resolver(() ->
                readSensitiveVariables(skep, components, sources, savedValues, commandLineInputs, alreadyReported));
    }

    private static SortedMap<String, Value> readSensitiveVariables(
            SkepCommand skep,
            Components components,
            Map<String, String> sources,
            Map<String, Value> savedValues,
            Collection<VariableInput> commandLineInputs,
            Diagnostics problems) {
        List<VariableInput> inputs = new ArrayList<>(variableFiles(skep));
        inputs.addAll(commandLineInputs);
        return new TopologyReader(components.blocks(), skep.environment(), problems)
                .readSensitiveVariables(skep.directory(), sources, savedValues, inputs);
    }

    /** Returns the variable files that are loaded automatically. */
    private static List<VariableInput> variableFiles(SkepCommand skep) {
        return new TopologyFiles(new ArrayList<>(), new Diagnostics())
                .variableFiles(skep.directory(), WorkspaceFiles.in(skep.environment())).stream()
                        .<VariableInput>map(VariableInput.VarFile::new)
                        .toList();
    }
}
