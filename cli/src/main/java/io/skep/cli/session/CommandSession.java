package io.skep.cli.session;

import io.skep.cli.components.Components;
import io.skep.cli.connection.HostConnections;
import io.skep.cli.context.BackendConfig;
import io.skep.cli.context.Checkout;
import io.skep.cli.context.CommandContext;
import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.PlanWorkspace;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.context.TopologySources;
import io.skep.cli.context.UnlockedStore;
import io.skep.cli.price.FleetCost;
import io.skep.cli.price.PriceFile;
import io.skep.cli.price.PriceList;
import io.skep.cli.report.HumanReporter;
import io.skep.cli.report.JsonReporter;
import io.skep.cli.report.Reporter;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.plan.PlanJson;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.eval.function.JsonDecoder;
import io.skep.plans.text.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Provides a planning command with its topology, state, connections and reporter, based on the working directory and
 * the options. Closing the session closes all connections.
 */
public final class CommandSession implements AutoCloseable {
    private final SkepCommand skep;
    private final PlanningOptions options;
    private final Reporter report;
    private final Components rooms;
    private final HostConnections connections;
    private final RejectionTracker rules;
    private final Checkout checkout;
    private boolean policyBroken;
    private SortedMap<String, Value> knownOutputs = new TreeMap<>();
    private Optional<BackendConfig> keeping = Optional.empty();
    private Optional<PriceList> prices = Optional.empty();

    private CommandSession(SkepCommand skep, PlanningOptions options, Reporter report) {
        this.skep = skep;
        this.options = options;
        this.report = report;
        this.rooms = skep.around().rooms().get();
        this.connections =
                rooms.connecting().apply(skep.ownFolder(), skep.around().pace());
        this.checkout = new Checkout(skep);
        this.rules = new RejectionTracker(rooms.rules());
    }

    /**
     * Runs an action in a new session and returns its exit code. The reporter matches the output options and is
     * notified if the action fails.
     */
    static int doing(SkepCommand skep, PlanningOptions options, OutputOptions shown, Act act) throws Exception {
        CommandContext around = skep.around();
        try (Reporter report = shown.json()
                        ? new JsonReporter(around)
                        : new HumanReporter(
                                around,
                                around.terminal().apply(shown.noColour()),
                                shown.view(),
                                shown.compactWarnings());
                CommandSession work = new CommandSession(skep, options, report)) {
            try {
                work.prices = options.prices().map(file -> PriceFile.read(skep.directory(), file));
                return act.on(work).number();
            } catch (RuntimeException failure) {
                report.failed(failure);
                throw failure;
            }
        }
    }

    /** The body of a command that runs in a session. */
    @FunctionalInterface
    public interface Act {
        ExitCode on(CommandSession work) throws InterruptedException, RemoteException;
    }

    public Reporter report() {
        return report;
    }

    /**
     * Shows a plan, and the cost of its hosts if prices were given.
     *
     * @param known the outputs of the last apply
     */
    public void show(Plan plan, SortedMap<String, Value> known) {
        report.plan(plan, known);
        prices.ifPresent(list -> report.costs(FleetCost.of(plan, store().load(), list)));
    }

    public SkepCommand skep() {
        return skep;
    }

    public ResourceTypes types() {
        return rooms.types();
    }

    /** Returns every resource type. */
    public List<ResourceType> list() {
        return rooms.list();
    }

    public Path ownFolder() {
        return skep.ownFolder();
    }

    public PlanningOptions options() {
        return options;
    }

    /** Loads the topology in the working directory and reports its diagnostics. */
    private LoadedTopology project() {
        LoadedTopology project = LoadedTopology.read(skep, rooms, options.variables());
        report.diagnostics(project.problems(), project.sources());
        project.topology().ifPresent(checkout::use);
        return project;
    }

    /** An action that needs a valid topology. */
    @FunctionalInterface
    public interface TopologyAct {
        ExitCode on(Topology topology, LoadedTopology project) throws InterruptedException;
    }

    /**
     * Runs an action on the topology in the working directory. If the topology has errors, reports them and fails
     * instead.
     */
    public ExitCode withTopology(TopologyAct act) throws InterruptedException {
        LoadedTopology project = project();
        Optional<Topology> topology = project.topology();
        return topology.isPresent()
                ? act.on(PlanWorkspace.recordIn(named(topology.get()), skep.workspace()), project)
                : ExitCode.FAILED;
    }

    /**
     * Returns the topology under its effective name. Without a declared name, it keeps the name that its resources were
     * created under, even if the directory was renamed.
     */
    private Topology named(Topology topology) {
        if (keeping().settings().name().declared()) {
            return topology;
        }
        return keeping()
                .store()
                .salvage()
                .state()
                .filter(state -> !state.resources().isEmpty())
                .map(state -> topology.named(state.topology()))
                .orElse(topology);
    }

    /** Returns the backend and the encryption keys of the state. */
    public BackendConfig keeping() {
        BackendConfig found =
                keeping.orElseGet(() -> BackendConfig.here(skep, options.variables().given(skep.directory())));
        keeping = Optional.of(found);
        return found;
    }

    /** Reads a saved plan. From then on, the session uses the backend that the plan specifies. */
    public Plan saved(Path typed) {
        Plan plan = PlanFile.read(
                skep.directory().resolve(typed), types(), keeping().sealing());
        keeping = Optional.of(BackendConfig.of(skep, plan, options.variables().given(skep.directory()))
                .sharing(keeping().sealing()));
        checkout.use(plan);
        return plan;
    }

    /**
     * Returns a resolver that recomputes a saved plan's sensitive values, and reports problems with the variables that
     * it needs.
     */
    public ValueResolver resolving(Plan plan) {
        return LoadedTopology.resolving(
                plan, skep, rooms, options.variables(), problems -> report.diagnostics(problems, TopologySources.of(plan)));
    }

    /**
     * Creates the context for an operation.
     *
     * @param resolving computes the sensitive values of the topology or saved plan
     */
    public OperationContext setting(ValueResolver resolving, EventListener listener) {
        return new OperationContext(
                skep.directory(),
                ownFolder(),
                types(),
                rules.list(),
                store(),
                connections,
                rooms.logins(skep.around().environment()),
                name -> Optional.ofNullable(skep.environment().get(name)),
                resolving,
                event -> {
                    if (event instanceof Event.StepStarted) {
                        skep.markChanged();
                    }
                    listener.on(event);
                },
                skep.around().pace(),
                () -> UUID.randomUUID().toString(),
                options.parallelism(),
                options.lock().patience());
    }

    public StateStore store() {
        StateStore store = checkout.localizing(keeping().store());
        return options.lock().takesLock() ? store : new UnlockedStore(store);
    }

    /** Rejects a plan that needs an SSH key that is not on this machine. */
    public void requireKeys(Plan plan) {
        checkout.requireKeys(plan, store());
    }

    /** Returns the outputs of the last apply, as the most recent plan read them under the lock. */
    public SortedMap<String, Value> knownOutputs() {
        return knownOutputs;
    }

    /** Creates a plan with the command-line options. If there are errors, reports them and returns empty. */
    public Optional<Plan> plan(Topology topology, LoadedTopology project, boolean destroy) throws InterruptedException {
        return plan(topology, project, options.toPlan(destroy));
    }

    /** Creates a plan with the given options. If there are errors, reports them and returns empty. */
    public Optional<Plan> plan(Topology topology, LoadedTopology project, PlanOptions asked) throws InterruptedException {
        OperationContext setting = setting(project.resolving(), report.screen());
        PlanResult planning = new PlanOperation(setting).tell(topology, asked);
        knownOutputs = planning.knownOutputs();
        setting.store().remarks().forEach(remark -> report.advice("Warning: " + remark));
        if (planning.plan().isEmpty()) {
            report.diagnostics(planning.diagnostics().list(), project.sources());
        }
        if (asked.mode() == PlanOptions.Mode.DESTROY
                && planning.plan()
                        .filter(plan -> plan.serial() == 0 && plan.empty())
                        .isPresent()) {
            EmptyStateGuard unrecorded = new EmptyStateGuard(setting, topology, skep.typed());
            report.diagnostics(unrecorded.check(planning.plan().orElseThrow()), Sources.NONE);
        }
        planning.plan().ifPresent(this::requireKeys);
        return planning.plan().filter(plan -> keepsPolicies(plan, project));
    }

    private boolean keepsPolicies(Plan plan, LoadedTopology project) {
        if (project.policies().isEmpty()) {
            return true;
        }
        Value seen = JsonDecoder.value(new PlanJson(SkepVersion.NUMBER).plan(plan, Optional.empty()));
        List<Diagnostic> said = project.policies().stream()
                .flatMap(policy -> policy.judge(seen).stream())
                .toList();
        report.diagnostics(said, project.sources());
        policyBroken = said.stream().anyMatch(each -> each.severity() == Severity.ERROR);
        return !policyBroken;
    }

    /** Returns the exit code for a failure to plan, which depends on whether a rule or policy rejected the plan. */
    public ExitCode unplanned() {
        return rules.refused() || policyBroken ? ExitCode.REFUSED : ExitCode.FAILED;
    }

    @Override
    public void close() {
        connections.close();
        GeneratedKeys.keepOutOfGit(ownFolder());
    }
}
