package io.skep.cli.session;

import io.skep.cli.components.Components;
import io.skep.cli.connection.EarlyLogins;
import io.skep.cli.connection.HostConnections;
import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.PartialTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.StateLocalizer;
import io.skep.cli.context.WorkspaceVariables;
import io.skep.cli.report.HumanReporter;
import io.skep.cli.report.JsonReporter;
import io.skep.cli.report.Reporter;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.ui.watch.FleetWatcher;
import io.skep.cli.view.progress.LiveProgress;
import io.skep.cli.warning.WarningSelection;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.DecoratedStore;
import io.skep.plans.core.workspace.PlanWorkspace;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.order.RejectionTracker;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Holds the topology, state, host connections and reporter for one run of a command that plans or refreshes. Closing
 * the session closes all connections.
 */
public final class CommandSession implements FleetWatcher.Source, AutoCloseable {
    private final SkepCommand skep;
    private final PlanningOptions options;
    private final OutputOptions output;
    private final Reporter reporter;
    private final Components components;
    private final HostConnections connections;
    private final EarlyLogins earlyLogins;
    private final RejectionTracker rejectionTracker;
    private final StateLocalizer stateLocalizer;
    private final SessionPlanner planner;

    /** The store that all threads share after {@link #startWatching}. It takes no lock. */
    private Optional<StateStore> watchedStore = Optional.empty();

    /** The store to use during {@link #underLock}. It takes no lock of its own, because the session holds the lock. */
    private Optional<StateStore> lockedStore = Optional.empty();

    private Optional<RefreshSnapshot> refreshUnderLock = Optional.empty();

    /** Empty until the backend is first needed. */
    private Optional<BackendConfig> backend = Optional.empty();

    private CommandSession(SkepCommand skep, PlanningOptions options, OutputOptions output, Reporter reporter) {
        this.skep = skep;
        this.options = options;
        this.output = output;
        this.reporter = reporter;
        this.components = skep.context().components().get();
        this.connections =
                components.connect(skep.dataDirectory(), skep.context().clock());
        this.earlyLogins = new EarlyLogins(connections);
        this.stateLocalizer = new StateLocalizer(skep);
        this.rejectionTracker = new RejectionTracker(components.rules());
        this.planner = new SessionPlanner(this, rejectionTracker);
        if (reporter.display() instanceof LiveProgress display) {
            skep.setLiveDisplay(Optional.of(display::print));
        }
    }

    /**
     * Runs an action in a new session and returns its exit code. The output options select a JSON or a human-readable
     * reporter, which writes to the given context and is notified if the action throws.
     */
    static int run(SkepCommand skep, CommandContext context, SessionOptions options, SessionAction action)
            throws Exception {
        OutputOptions outputOptions = options.output();
        int exitCode;
        try (Reporter reporter = outputOptions.json()
                        ? new JsonReporter(context, skep.advice())
                        : new HumanReporter(
                                context,
                                context.terminal().apply(outputOptions.noColor()),
                                outputOptions.planDetail(),
                                outputOptions.compactWarnings(),
                                outputOptions.plainProgress(),
                                skep.advice());
                CommandSession session = new CommandSession(skep, options.planning(), outputOptions, reporter)) {
            try {
                session.planner.readPrices();
                exitCode = action.run(session).number();
            } catch (RuntimeException | RemoteException failure) {
                skep.advice().add(NextStep.of(failure));
                reporter.failed(failure);
                throw failure;
            }
        }
        if (exitCode != ExitCode.SUCCESS.number() && !outputOptions.json()) {
            skep.advice().print(context.err());
        }
        return exitCode;
    }

    /** The body of a command that runs in a session. */
    @FunctionalInterface
    public interface SessionAction {
        ExitCode run(CommandSession session) throws InterruptedException, RemoteException;
    }

    public Reporter reporter() {
        return reporter;
    }

    public SessionPlanner planner() {
        return planner;
    }

    @Override
    public SkepCommand skep() {
        return skep;
    }

    public ResourceTypes types() {
        return components.types();
    }

    /** Returns every resource type. */
    public List<ResourceType> allResourceTypes() {
        return components.resourceTypes();
    }

    public Path dataDirectory() {
        return skep.dataDirectory();
    }

    public PlanningOptions options() {
        return options;
    }

    public OutputOptions output() {
        return output;
    }

    /** Returns the variables and variable files of the command line. */
    public List<VariableInput> variableInputs() {
        return options.variables().inputs(skep.directory());
    }

    /** Loads the topology in the working directory without reporting anything. */
    @Override
    public LoadedTopology readTopology() {
        LoadedTopology loaded =
                LoadedTopology.read(skep, components, variableInputs()).withValuesOf(this::readableState, components);
        loaded.topology().ifPresent(stateLocalizer::usePathsFrom);
        return loaded;
    }

    /**
     * Prepares the session for a command that reads the cluster repeatedly, from several threads. From then on, the
     * session stays in its workspace, shares one connection to the backend and shows no progress.
     *
     * @return the shared store, for reading the lock and the journal
     */
    @Override
    public BackendStateStore startWatching() {
        skep.pinWorkspace();
        BackendStateStore store = backend().store();
        watchedStore = Optional.of(DecoratedStore.unlocked(stateLocalizer.wrap(store)));
        connections.watch();
        return store;
    }

    /** Returns the connections to the hosts. */
    @Override
    public HostConnections connections() {
        return connections;
    }

    /** Starts to log in to the hosts of the state. A command calls this before it reads the topology, if it is going to plan. */
    public void logInEarly() {
        if (options.refreshes()) {
            earlyLogins.start(
                    skep.directory(), dataDirectory(), types(), skep.context().clock(), options.parallelism());
        }
    }

    /** An action that needs a valid topology. */
    @FunctionalInterface
    public interface TopologyAction {
        ExitCode run(Topology topology, LoadedTopology loaded) throws InterruptedException;
    }

    /**
     * Runs an action that plans the topology in the working directory. If the topology has errors, reports them and
     * fails without running the action. Warnings are not reported here, because they are shown with the plan.
     *
     * <p>A command that makes no plan uses one of the next three methods.
     */
    public ExitCode withTopology(TopologyAction action) throws InterruptedException {
        requireWorkspace();
        LoadedTopology loaded = partial().forTargets(readTopology(), options.targets());
        loaded.topology().ifPresent(stateLocalizer::usePathsFrom);
        List<Address> held = PartialTopology.heldBlocks(loaded);
        if (!held.isEmpty()) {
            reporter.hint("Taken from the state, not from the topology: " + Wording.list(held, 5) + ".");
        }
        WorkspaceVariables variables = new WorkspaceVariables(skep, loaded, variableInputs());
        variables.adviceForUnset().ifPresent(step -> skep.advice().add(List.of(step)));
        return run(
                loaded,
                loaded.topology().isPresent() ? List.of() : loaded.problems(),
                (topology, current) -> action.run(variables.recordIn(topology), current));
    }

    /**
     * Runs an action that needs a valid topology but makes no plan. The data sources are read now if
     * the values in the state are not enough to evaluate the topology.
     */
    public ExitCode withWholeTopology(TopologyAction action) throws InterruptedException {
        return runWithoutPlan(readTopologyAndDataSources(), action);
    }

    /**
     * Runs an action that compares the cluster with the topology. The state stands in for what cannot be read here, as without its
     * variables or providers, and one warning says so.
     */
    public ExitCode withTopologyOrState(TopologyAction action) throws InterruptedException {
        skep.shortenProviderTimeout();
        return runWithoutPlan(orFromState(readTopologyAndDataSources(), this::stateWithResources), action);
    }

    /** Runs an action that works from the state. It needs no variables, and gets no warning about them. */
    public ExitCode withoutNeedingVariables(TopologyAction action) throws InterruptedException {
        LoadedTopology loaded = orFromState(
                readTopologyAndDataSources(),
                () -> stateWithResources().or(() -> Optional.of(State.empty(/* lineage= */ "", /* topology= */ ""))));
        return runWithoutPlan(loaded.withoutWarningsOfValues(), action);
    }

    /** Returns the state, unless there is none or it has no resources. */
    public Optional<State> stateWithResources() {
        return store().load().filter(state -> !state.resources().isEmpty());
    }

    /** Prefers the part of the topology that can be read, because that tells which secrets to hide. */
    private LoadedTopology orFromState(LoadedTopology whole, Supplier<Optional<State>> state) {
        LoadedTopology part = withReadableStacks(whole);
        if (part.topology().isPresent() || !(whole.lacksProvider() || whole.lacksValues())) {
            return part;
        }
        return state.get()
                .map(stored -> whole.withState(stored, skep, variableInputs()))
                .orElse(whole);
    }

    /** Names the workspace, unless it is the default one. */
    public void announceWorkspace() {
        if (!skep.workspace().isDefault() && !output.json()) {
            reporter.hint("Workspace: " + skep.workspace().name());
        }
    }

    /** Comes before the topology is read, because a mistyped workspace also lacks its variables. */
    private void requireWorkspace() {
        skep.requireWorkspace(variableInputs());
    }

    private LoadedTopology withReadableStacks(LoadedTopology whole) {
        LoadedTopology loaded = partial().forCommand(whole);
        loaded.topology().ifPresent(stateLocalizer::usePathsFrom);
        return loaded;
    }

    private PartialTopology partial() {
        return new PartialTopology(skep, components, variableInputs(), this::readableState);
    }

    /** Loads the topology. If the state's values are not enough to evaluate it, also reads its data sources. */
    private LoadedTopology readTopologyAndDataSources() throws InterruptedException {
        requireWorkspace();
        LoadedTopology stored = readTopology();
        LoadedTopology loaded = stored.withCurrentData(
                this::readableState, components, () -> operationContext(stored.resolver(), _ -> {}));
        loaded.topology().ifPresent(stateLocalizer::usePathsFrom);
        return loaded;
    }

    /** Returns the state. If the state is damaged, returns what is still readable of it instead of failing. */
    private Optional<State> readableState() {
        return backend().store().salvage().state();
    }

    private ExitCode runWithoutPlan(LoadedTopology loaded, TopologyAction action) throws InterruptedException {
        List<Diagnostic> problems = loaded.problemsWithoutPlan();
        return run(
                loaded,
                loaded.topology().isPresent() ? backend().relevant(problems) : problems,
                (topology, current) -> {
                    store().recallDigests(topology.resources().values());
                    return action.run(topology, current);
                });
    }

    private ExitCode run(LoadedTopology loaded, List<Diagnostic> problems, TopologyAction action)
            throws InterruptedException {
        reporter.select(loaded.warningSelection());
        reporter.diagnostics(options.gate().unknownIds(List.of()), Sources.NONE);
        reporter.diagnostics(problems, loaded.sources());
        Optional<Topology> topology = loaded.topology();
        return topology.isPresent()
                ? action.run(PlanWorkspace.recordIn(withEffectiveName(topology.get()), skep.workspace()), loaded)
                : ExitCode.FAILED;
    }

    /**
     * Returns the topology under its effective name. A topology that declares no name is named after its directory.
     * Once the state has resources, the name in the state is used instead, so renaming the directory does not rename
     * the topology.
     */
    private Topology withEffectiveName(Topology topology) {
        if (backend().settings().name().declared()) {
            return topology;
        }
        return readableState()
                .filter(state -> !state.resources().isEmpty())
                .map(state -> topology.withName(state.topology()))
                .orElse(topology);
    }

    /** Returns the backend and the encryption keys of the state. */
    public BackendConfig backend() {
        BackendConfig config = backend.orElseGet(() -> BackendConfig.current(skep, variableInputs()));
        backend = Optional.of(config);
        return config;
    }

    /** Reads a saved plan. From then on, the session uses the backend that the plan specifies. */
    public Plan loadSavedPlan(Path planFile) {
        List<VariableInput> inputs = variableInputs();
        // The plan shows whether its workspace is the current one, which may have nothing here yet.
        StateEncryption keys =
                BackendConfig.forWorkspace(skep.workspace(), skep, inputs).encryption();
        Plan plan = PlanFile.read(skep.directory().resolve(planFile), types(), keys);
        backend = Optional.of(BackendConfig.forPlan(skep, plan, inputs).reusingKeys(keys));
        stateLocalizer.usePathsFrom(plan);
        skep.hideSecretsOf(plan);
        reporter.select(new WarningSelection(plan.acceptances()));
        return plan;
    }

    /** Returns a resolver that recomputes a saved plan's sensitive values. */
    public ValueResolver resolverFor(Plan plan) {
        return LoadedTopology.resolver(plan, skep, components, variableInputs());
    }

    /**
     * Creates the context for an operation.
     *
     * @param resolver computes the sensitive values of the topology or saved plan
     */
    @Override
    public OperationContext operationContext(ValueResolver resolver, EventListener listener) {
        return new OperationContext(
                skep.directory(),
                dataDirectory(),
                types(),
                rejectionTracker.rules(),
                store(),
                connections,
                components.credentials(skep.context().environment()),
                name -> Optional.ofNullable(skep.environment().get(name)),
                resolver,
                event -> {
                    if (event instanceof Event.StepStarted) {
                        skep.markChanged();
                    }
                    if (watchedStore.isEmpty() && !isAboutProviderConfiguration(event)) {
                        listener.onEvent(output.json() ? event : skep.advice().inWorkspace(event));
                    }
                },
                skep.context().clock(),
                () -> UUID.randomUUID().toString(),
                options.parallelism(),
                options.lock().timeout(),
                skep.context().redactor(),
                skep.providers());
    }

    /** Creates the context for an operation whose progress the reporter shows. */
    public OperationContext operationContext(ValueResolver resolver) {
        return operationContext(resolver, reporter.display());
    }

    private static boolean isAboutProviderConfiguration(Event event) {
        return (event instanceof Event.RefreshStarted(Address started) && started.is(Kinds.PROVIDER))
                || (event instanceof Event.RefreshFinished(Address finished, var _, var _)
                        && finished.is(Kinds.PROVIDER));
    }

    /** Runs an action under one state lock, which the operations that it starts then share. */
    public ExitCode underLock(String operation, LockedAction action) throws InterruptedException {
        StateStore store = store();
        try (StateLock _ = store.lock(operation, options.lock().timeout())) {
            lockedStore = Optional.of(DecoratedStore.unlocked(store));
            return action.run();
        } finally {
            lockedStore = Optional.empty();
            refreshUnderLock = Optional.empty();
        }
    }

    /** An action that runs while the session holds the state lock. */
    @FunctionalInterface
    public interface LockedAction {
        ExitCode run() throws InterruptedException;
    }

    /**
     * Saves the refresh that a plan was made from, so that the apply need not refresh again. The refresh is saved only
     * while the session holds the lock, because another run could otherwise make it outdated.
     */
    void keepRefresh(RefreshSnapshot refresh) {
        refreshUnderLock = lockedStore.map(_ -> refresh);
    }

    /** Returns the refresh of the latest plan, if that plan was created under the lock that the session still holds. */
    public Optional<RefreshSnapshot> refreshUnderLock() {
        return refreshUnderLock;
    }

    @Override
    public StateStore store() {
        if (lockedStore.isPresent()) {
            return lockedStore.get();
        }
        if (watchedStore.isPresent()) {
            return watchedStore.get();
        }
        StateStore store = stateLocalizer.wrap(backend().store());
        return options.lock().isLockEnabled() ? store : DecoratedStore.unlocked(store);
    }

    /** Returns the state that this session has loaded last, without asking the backend again. */
    Optional<State> lastLoadedState() {
        return stateLocalizer.lastLoadedState();
    }

    /** Rejects a plan that needs an SSH key that is not on this machine. */
    public void requireKeys(Plan plan) {
        stateLocalizer.requireKeys(plan, store());
    }

    @Override
    public void close() {
        skep.setLiveDisplay(Optional.empty());
        earlyLogins.close();
        connections.close();
        skep.stopProviders();
        GeneratedKeys.keepOutOfGit(dataDirectory());
    }
}
