package io.skep.cli.session;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.WorkspaceVariables;
import io.skep.cli.takeover.PendingFiles;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.brief.ShownChanges;
import io.skep.cli.view.plan.json.PlanJson;
import io.skep.cli.warning.ConsentGate;
import io.skep.cli.warning.NewRisks;
import io.skep.cli.warning.WarningSelection;
import io.skep.drivers.host.account.AccountCheck;
import io.skep.drivers.host.login.UnsharedKeys;
import io.skep.drivers.host.orphan.EmptyStateGuard;
import io.skep.drivers.price.FleetCost;
import io.skep.drivers.price.PriceFile;
import io.skep.drivers.price.PriceList;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.refresh.RefreshOperation;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.TopologySources;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.order.RejectionTracker;
import io.skep.plans.provider.terraform.TerraformStateCheck;
import io.skep.plans.text.value.Value;
import io.skep.provision.login.LoginCheck;
import io.skep.swarm.warning.ServiceWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Makes the plans of a command, runs the checks that follow planning, and shows the result. Those checks cover the
 * state's backend, a Terraform state beside the topology, the policies and the cloud accounts. Their warnings are
 * stored in the plan, so that every view of the plan shows the same ones.
 */
public final class SessionPlanner {
    private final CommandSession session;
    private final RejectionTracker rejectionTracker;
    private boolean refusedByCheck;
    private boolean isForFile;
    private SortedMap<String, Value> priorOutputs = new TreeMap<>();
    private Optional<Topology> plannedTopology = Optional.empty();
    private Optional<PriceList> prices = Optional.empty();

    SessionPlanner(CommandSession session, RejectionTracker rejectionTracker) {
        this.session = session;
        this.rejectionTracker = rejectionTracker;
    }

    /** Reads the file of {@code -prices}, so that a mistake in it shows before any host is read. */
    void readPrices() {
        prices = session.options()
                .prices()
                .map(file -> PriceFile.read(session.skep().directory(), file));
    }

    /** Notes that the command saves its plan in a file. */
    public void planForFile() {
        isForFile = true;
    }

    /** Returns the outputs of the last apply. They were read from the state, under the lock, for the latest plan. */
    public SortedMap<String, Value> priorOutputs() {
        return priorOutputs;
    }

    /** Returns the topology as the latest plan evaluated it. */
    public Topology plannedTopology() {
        return plannedTopology.orElseThrow();
    }

    /** Returns the exit code for a failure to plan, which depends on whether a rule or policy rejected the plan. */
    public ExitCode failureExitCode() {
        return rejectionTracker.hasRejection() || refusedByCheck ? ExitCode.REFUSED : ExitCode.FAILED;
    }

    /** Creates a plan with the command-line options. If there are errors, reports them and returns empty. */
    public Optional<Plan> plan(Topology topology, LoadedTopology loaded, boolean destroy) throws InterruptedException {
        return plan(topology, loaded, session.options().toPlanOptions(destroy));
    }

    /**
     * Creates a plan that this run will apply. With {@code -refresh=false}, a plan cannot tell what must wait for a silent
     * host, so that option gives way if there is one.
     */
    public Optional<Plan> planForApply(Topology topology, LoadedTopology loaded, boolean destroy)
            throws InterruptedException {
        PlanOptions options = session.options().toPlanOptions(destroy);
        Optional<State> trusted = options.refresh() || options.mode() != PlanOptions.Mode.NORMAL
                ? Optional.empty()
                : session.store().load();
        if (trusted.isPresent()
                && new RefreshOperation(session.operationContext(loaded.resolver())).findsSilentHost(trusted.get())) {
            session.reporter().hint("A host does not answer, so skep refreshes despite -refresh=false.");
            return plan(topology, loaded, options.refreshing(), LoginCheck::beforeApply);
        }
        return plan(topology, loaded, options, LoginCheck::beforeApply);
    }

    /** Creates a plan with the given options. If there are errors, reports them and returns empty. */
    public Optional<Plan> plan(Topology topology, LoadedTopology loaded, PlanOptions options)
            throws InterruptedException {
        return plan(topology, loaded, options, _ -> List.of());
    }

    private Optional<Plan> plan(
            Topology topology, LoadedTopology loaded, PlanOptions options, UnaryOperator<List<Diagnostic>> ownCheck)
            throws InterruptedException {
        PendingFiles.requireNone(session.dataDirectory());
        OperationContext context = session.operationContext(loaded.resolver());
        PlanResult result;
        try (CommitLookup commit = CommitLookup.start(session.skep(), options)) {
            result = commit.addTo(new PlanOperation(context, isForFile).run(topology, options, session::keepRefresh));
        }
        priorOutputs = result.priorOutputs();
        List<Diagnostic> checkResults = new ArrayList<>(context.store().warnings());
        Optional<Plan> ofEmptyState = result.plan().filter(plan -> plan.serial() == 0 && plan.isEmpty());
        if (options.isDestroy() && ofEmptyState.isPresent()) {
            EmptyStateGuard guard = new EmptyStateGuard(
                    context, result.topology(), session.skep().invocation());
            checkResults.addAll(guard.check(ofEmptyState.get()));
        }
        try {
            result.plan().ifPresent(session::requireKeys);
        } catch (UserError e) {
            // The store's warnings may say why the keys are missing.
            session.reporter().diagnostics(checkResults, loaded.sources());
            throw e;
        }
        TerraformStateCheck terraform = TerraformStateCheck.in(
                session.skep().directory(), session.skep().workspace());
        checkResults.addAll(terraform.check(result, () -> session.store().load()));
        if (result.plan().isPresent()) {
            List<Diagnostic> refusals = ownCheck.apply(result.diagnostics().list());
            refusedByCheck = !refusals.isEmpty();
            checkResults.addAll(refusals);
        }
        return complete(result, loaded, options, checkResults);
    }

    /** Plans against an empty state that is not stored. If there are errors, reports them and returns empty. */
    public Optional<Plan> planWithoutState(Topology topology, LoadedTopology loaded, State empty)
            throws InterruptedException {
        PlanOptions options = session.options().toPlanOptions(false);
        PlanResult result = new PlanOperation(session.operationContext(loaded.resolver()))
                .runWithoutState(topology, empty, options);
        return complete(result, loaded, options, List.of());
    }

    /** Checks the policies, and then either adds all warnings to the plan, or reports them with the errors. */
    private Optional<Plan> complete(
            PlanResult result, LoadedTopology loaded, PlanOptions options, List<Diagnostic> checkResults) {
        plannedTopology = Optional.of(result.topology());
        WarningSelection selection = loaded.warningSelection();
        session.reporter().select(selection);
        WorkspaceVariables variables = new WorkspaceVariables(session.skep(), loaded, session.variableInputs());
        List<Diagnostic> found = new ArrayList<>(checkResults);
        if (result.plan().isPresent() && !hasErrors(found)) {
            found.addAll(checkPolicies(result, loaded));
            found.addAll(variables.check(
                    result.plan().get(),
                    address -> session.lastLoadedState()
                            .flatMap(state -> state.resource(address))
                            .map(ResourceState::spec)));
            refusedByCheck = hasErrors(found);
        }
        if (result.plan().isPresent() && !hasErrors(found)) {
            if (session.backend().settings().backend().isPresent()
                    && !session.backend().encryption().isEnabled()) {
                UnsharedKeys.check(result.plan().get(), () -> session.store().load())
                        .ifPresent(found::add);
            }
            NewRisks risks = new NewRisks(
                    result,
                    loaded.problems(),
                    () -> session.store().load(),
                    !session.backend().encryption().isEnabled());
            Plan plan = result.plan().get();
            plan = plan.withWarnings(risks.judge(plan.warnings()), plan.acceptances());
            plan = selection.addTo(plan, options, risks.judge(loaded.problems()), found);
            return Optional.of(
                    finished(plan.withWarnings(session.backend().relevant(plan.warnings()), plan.acceptances())));
        }
        List<Diagnostic> all = new ArrayList<>(loaded.problems());
        all.addAll(result.plan().isEmpty() ? result.diagnostics().list() : List.of());
        all.removeIf(warning -> found.stream().anyMatch(error -> repeatsAsError(error, warning)));
        all.addAll(found);
        if (result.plan().isEmpty()) {
            variables
                    .adviceForFailedPlan()
                    .forEach(step -> session.skep().advice().add(List.of(step)));
        }
        List<Diagnostic> errors = all.stream().filter(Diagnostic::isError).toList();
        all.removeIf(warning -> ServiceWarnings.IMAGE_NOT_RESOLVED.matches(warning)
                && errors.stream().anyMatch(error -> error.hint().equals(warning.hint())));
        session.reporter().diagnostics(all, loaded.sources());
        return Optional.empty();
    }

    /** Returns whether a check has turned this warning into an error, so that the user need not see both. */
    private static boolean repeatsAsError(Diagnostic error, Diagnostic warning) {
        return error.isError()
                && error.subject().equals(warning.subject())
                && error.detail().equals(warning.detail());
    }

    private static List<Diagnostic> checkPolicies(PlanResult result, LoadedTopology loaded) {
        if (loaded.policies().isEmpty()) {
            return List.of();
        }
        Value planJson = PlanJson.toValue(result.plan().orElseThrow());
        return loaded.policies().stream()
                .flatMap(policy -> policy.check(planJson, result.values()).stream())
                .toList();
    }

    /**
     * Shows a plan without asking the clouds about it.
     *
     * @param outputs the outputs of the last apply
     * @throws PreflightFailure if the plan has a hazard that needs consent
     */
    public void show(Plan plan, SortedMap<String, Value> outputs) {
        showChanges(plan, outputs);
        session.reporter().conclude(plan);
        session.options().gate().requireConsent(plan);
    }

    /**
     * Asks the clouds whether they can create the plan's new hosts, and shows the plan with their answers.
     *
     * @return the plan with the clouds' warnings
     * @throws PreflightFailure if a host certainly cannot be created, or the plan has a hazard that needs consent
     */
    public Plan checkAndShow(Plan planned, ValueResolver resolver) throws InterruptedException {
        return showChecked(planned, AccountCheck.of(planned, session.operationContext(resolver)));
    }

    /** Does what {@link #checkAndShow} does for a plan that this run will apply, with {@link AccountCheck#beforeApply}. */
    public Plan checkAndShowForApply(Plan planned, ValueResolver resolver) throws InterruptedException {
        return showChecked(planned, AccountCheck.beforeApply(planned, session.operationContext(resolver)));
    }

    private Plan showChecked(Plan planned, AccountCheck check) {
        List<Diagnostic> warnings = new ArrayList<>(planned.warnings());
        check.diagnostics().stream().filter(diagnostic -> !diagnostic.isError()).forEach(warnings::add);
        Plan plan = finished(planned.withWarnings(warnings, planned.acceptances()));
        showChanges(plan, priorOutputs);
        check.hostsByAccount().forEach(session.reporter()::account);
        session.reporter().conclude(plan);
        reportAccountProblems(
                check.diagnostics().stream().filter(Diagnostic::isError).toList());
        session.options().gate().requireConsent(plan);
        return plan;
    }

    /**
     * Checks that the clouds can create the new hosts of a plan that was shown earlier.
     *
     * @throws PreflightFailure if a host certainly cannot be created
     */
    public void checkAccounts(Plan plan, ValueResolver resolver) throws InterruptedException {
        AccountCheck check = AccountCheck.beforeApply(plan, session.operationContext(resolver));
        check.hostsByAccount().forEach(session.reporter()::account);
        // The plan has already warned that a machine is deleted first, and the user has approved it.
        reportAccountProblems(check.diagnostics().stream()
                .filter(diagnostic -> !HostWarnings.MACHINE_DELETED_FIRST.matches(diagnostic))
                .toList());
    }

    /** Throws {@link PreflightFailure} if a saved plan has a hazard that needs consent, and first shows that hazard. */
    public void requireConsentToSaved(Plan saved) {
        ConsentGate gate = session.options().gate();
        session.reporter().diagnostics(gate.unknownIds(saved.warnings()), Sources.NONE);
        Plan plan = ConsentGate.byCatalog(saved);
        session.reporter().diagnostics(gate.obstacles(plan.warnings(), plan), TopologySources.of(plan));
        gate.requireConsent(plan);
    }

    private void showChanges(Plan plan, SortedMap<String, Value> outputs) {
        session.reporter().plan(plan, outputs);
        prices.ifPresent(priceList ->
                session.reporter().costs(FleetCost.of(plan, session.store().load(), priceList)));
    }

    private void reportAccountProblems(List<Diagnostic> diagnostics) {
        session.reporter().diagnostics(diagnostics, Sources.NONE);
        if (hasErrors(diagnostics)) {
            throw new PreflightFailure(
                    "This plan would fail, for the reasons above. Nothing was changed.",
                    NextStep.manual("Fix the errors. If a check is wrong, add -skip-preflight."));
        }
    }

    /** Returns a plan as it is shown, saved and applied: with the record of this run's consent, and without secrets in its warnings. */
    public Plan finished(Plan plan) {
        return session.options()
                .gate()
                .recordIn(plan.withImplied(new ShownChanges(plan, session.types()).uncounted()))
                .withWarningTexts(session.skep().context().redactor()::redactOwn);
    }

    private static boolean hasErrors(List<Diagnostic> diagnostics) {
        return diagnostics.stream().anyMatch(Diagnostic::isError);
    }
}
