package io.skep.plans.core.apply;

import io.skep.plans.apply.Hosts;
import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.concurrent.Readings;
import io.skep.plans.core.diff.SecretMasking;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.IgnoredParts;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.ExposedSecrets;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunOrigin;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.state.UnfinishedReplacements;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.readings.RememberingHosts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Applies a plan: locks and loads the state, refreshes, rejects a stale plan, runs the preflight checks, opens the
 * journal, executes the steps and writes a state snapshot.
 *
 * <p>If the process is killed at any point, the next plan and apply still reach the desired state.
 */
public final class ApplyOperation {
    private final OperationContext context;
    private final StopSignal stopSignal;
    private final Preflight preflight;
    private final String name;
    private final ReadBack readBack;
    private final LateCheck lateCheck;

    /** Creates an operation that skips the preflight checks. */
    public ApplyOperation(OperationContext context, StopSignal stopSignal) {
        this(context, stopSignal, Preflight.NONE);
    }

    public ApplyOperation(OperationContext context, StopSignal stopSignal, Preflight preflight) {
        this(context, stopSignal, preflight, "apply");
    }

    /**
     * Creates an operation.
     *
     * @param name the operation's name in the lock and the journal, such as "destroy". If the run is killed, skep
     *     later uses the name to decide whether to suggest {@code skep apply}.
     */
    public ApplyOperation(OperationContext context, StopSignal stopSignal, Preflight preflight, String name) {
        this(context, stopSignal, preflight, name, ReadBack.NONE, LateCheck.NONE);
    }

    private ApplyOperation(
            OperationContext context,
            StopSignal stopSignal,
            Preflight preflight,
            String name,
            ReadBack readBack,
            LateCheck lateCheck) {
        this.context = context;
        this.stopSignal = stopSignal;
        this.preflight = preflight;
        this.name = name;
        this.readBack = readBack;
        this.lateCheck = lateCheck;
    }

    /**
     * Returns a copy that reads the hosts before and after the steps, to report what really restarted, moved or
     * stopped.
     */
    public ApplyOperation readingBack(ReadBack reader) {
        return new ApplyOperation(context, stopSignal, preflight, name, reader, lateCheck);
    }

    /** Returns a copy that runs a check between the steps. */
    public ApplyOperation checking(LateCheck check) {
        return new ApplyOperation(context, stopSignal, preflight, name, readBack, check);
    }

    /**
     * Applies the plan. Failed steps are reported in the result.
     *
     * <p>Throws {@link StalePlanException}, {@code PreflightFailure} or {@code StateLockedException} before anything is
     * changed, and {@code UncheckedIOException} if the journal or the snapshot cannot be written.
     */
    public ApplyResult run(Plan plan) throws InterruptedException {
        return run(plan, Optional.empty());
    }

    /**
     * Applies the plan, and reuses the plan's own refresh where a second one would only repeat it.
     *
     * @param planned the refresh that the plan is based on. Pass it only if the state has been
     *     locked since before that refresh, and no prompt has waited for the user since.
     */
    public ApplyResult run(Plan plan, Optional<RefreshSnapshot> planned) throws InterruptedException {
        Hosts remembering = planned.map(RefreshSnapshot::hosts)
                .orElseGet(() -> new RememberingHosts(context.hosts(), context.clock()::now));
        return new ApplyOperation(context.withHosts(remembering), stopSignal, preflight, name, readBack, lateCheck)
                .runUnderLock(plan, planned);
    }

    /** Takes the state's lock, checks the plan and executes it. */
    private ApplyResult runUnderLock(Plan plan, Optional<RefreshSnapshot> planned) throws InterruptedException {
        StalePlanCheck staleCheck = new StalePlanCheck(
                plan, new SecretDigest(plan.lineage()), context.types(), new LocalPaths(context.directory()));
        try (StateLock _ = context.store().lock(name, context.lockTimeout())) {
            State stored = loadState(plan);
            staleCheck.checkLineageAndSerial(stored);
            enter(Event.ApplyPhase.STALE_CHECK);
            SecretUpkeep upkeep = new SecretUpkeep(context, plan);
            upkeep.recallDigests();
            boolean reusesRefresh = planned.isPresent() && canReuseRefresh(plan);
            RefreshSnapshot refresh = reusesRefresh ? planned.get() : refreshAsPlanned(stored, plan, staleCheck);
            if (!plan.isCommand()) {
                staleCheck.checkSecrets(
                        new DeferredValues(context.resolver(), refresh.outputs()::get, context.redactor()::register));
            }
            State state = withUpdates(stored, plan.metadata().stateUpdates());
            RefreshView view = new RefreshView(
                    context, state.ownership(plan.topology()), refresh.outputs(), refresh.observations());
            try (BoundedReadBack boundedReadBack = new BoundedReadBack(readBack, plan, view, stopSignal)) {
                // The read-back's baseline, its view of the hosts before the steps, is read
                // concurrently with the preflight checks. A run with a parallelism of 1 must be
                // deterministic, so it waits for the baseline first.
                if (context.parallelism() == 1) {
                    boundedReadBack.awaitBaseline();
                }
                enter(Event.ApplyPhase.PREFLIGHT);
                checkPreflight(plan, state, refresh);
                boundedReadBack.awaitBaseline();
                Execution execution = new Execution(plan, stored, state, refresh, upkeep, planned.isPresent());
                return execution.changesNothing() ? execution.checkConditions() : execution.run(boundedReadBack);
            }
        } catch (JournalWriter.WriteException e) {
            throw e.unwrap();
        } finally {
            enter(Event.ApplyPhase.IDLE);
        }
    }

    private void enter(Event.ApplyPhase phase) {
        context.listener().onEvent(new Event.PhaseEntered(phase));
    }

    /**
     * Loads the state. If there is none and the plan was created before the first apply (serial 0), creates an empty
     * state with the plan's lineage.
     */
    private State loadState(Plan plan) {
        return context.store().load().orElseGet(() -> {
            if (plan.serial() > 0) {
                throw new StalePlanException(
                        "The plan was created for a state that is not in this directory.", NextStep.skep("plan"));
            }
            return context.store().create(plan.topology(), plan.lineage());
        });
    }

    /**
     * Repeats the refresh that planning did, and rejects the plan if the results differ.
     *
     * <p>A create-before-destroy replacement deposes the old instance, which moves it to another
     * address in the state. As during planning, those moves are made only after the refresh. A
     * service's observed state depends on which of its networks are deposed, so another order would
     * make the plan look stale.
     */
    private RefreshSnapshot refreshAsPlanned(State stored, Plan plan, StalePlanCheck staleCheck)
            throws InterruptedException {
        List<JournalEntry.Moved> deposals = plan.deposals();
        List<JournalEntry> otherUpdates = new ArrayList<>(plan.metadata().stateUpdates());
        otherUpdates.removeAll(new HashSet<>(deposals));
        State state = withUpdates(stored, otherUpdates);
        SortedMap<Address, Resource> desired = plan.isCommand() ? new TreeMap<>() : withoutDeferredDataSources(plan);
        RefreshSnapshot refresh = new Refresher(
                        context, IgnoredParts.fromStored(plan.metadata().forecasts()))
                .refresh(state, desired, plan.topology());
        staleCheck.checkObservations(
                state, refresh.observations().withResources(maskedAsPlanned(refresh.observed(), stored, plan)));
        staleCheck.checkLosses(
                context.rules(), new Refresher(context).readContext(state, refresh), context.parallelism());
        deposals.forEach(move -> refresh.move(move.from(), move.to()));
        return refresh;
    }

    /** Returns the plan's resources without the data sources that a step reads, because those cannot be read yet. */
    private static SortedMap<Address, Resource> withoutDeferredDataSources(Plan plan) {
        TreeMap<Address, Resource> desired = new TreeMap<>(plan.desired());
        for (Change change : plan.changes()) {
            if (change instanceof Change.Create && change.address().is(Kinds.DATA)) {
                desired.remove(change.address());
            }
        }
        return desired;
    }

    /**
     * Masks the observed secrets as planning did, so that the two refreshes can be compared. Planning masked every
     * value of which the stored state had a digest, and one of the plan's state updates may since have replaced that
     * digest.
     */
    private static SortedMap<Address, Observed> maskedAsPlanned(
            SortedMap<Address, Observed> observed, State stored, Plan plan) {
        TreeMap<Address, Observed> masked = new TreeMap<>(observed);
        observed.forEach((address, found) -> {
            boolean isMoved = plan.metadata().moves().containsKey(address);
            if (!isMoved && found instanceof Observed.Present(Entries values, Entries outputs)) {
                Entries storedSpec =
                        stored.resource(address).map(ResourceState::spec).orElse(Entries.NONE);
                masked.put(
                        address, new Observed.Present(SecretMasking.mask(values, Entries.NONE, storedSpec), outputs));
            }
        });
        return masked;
    }

    /**
     * Returns whether the plan's refresh can stand in for a new one. It cannot if the plan has
     * moves or imports, which change what a refresh reads, or if the plan was created with {@code
     * -refresh=false}.
     */
    private static boolean canReuseRefresh(Plan plan) {
        return plan.resourceUpdates().stream().allMatch(JournalEntry.Protection.class::isInstance)
                && !plan.metadata().refreshSkipped();
    }

    private void checkPreflight(Plan plan, State state, RefreshSnapshot refresh) throws InterruptedException {
        RefreshView view =
                new RefreshView(context, state.ownership(plan.topology()), refresh.outputs(), refresh.observations());
        preflight.check(plan, new DefaultPreflightContext(view, context.redactor()));
        plan.desired().values().forEach(resource -> context.redactor().registerSecretsIn(resource.spec()));
    }

    private static State withUpdates(State stored, List<JournalEntry> updates) {
        StateBuilder builder = new StateBuilder(stored);
        updates.forEach(update -> builder.apply(stored.serial(), update));
        return builder.build();
    }

    /** The stages that follow the checks. Only these write anything. */
    private final class Execution {
        private final Plan plan;
        private final State stored;
        private final State state;
        private final RefreshSnapshot refresh;
        private final SecretUpkeep upkeep;
        private final boolean followsPlanning;
        private final StoredJson json;
        private final JournalEntries entries;
        private final DeferredConditions conditions;
        private final List<JournalEntry> initialEntries;
        private final List<Diagnostic> stepWarnings = new ArrayList<>();

        /**
         * Prepares the execution. {@code stored} is the state as it was loaded, and {@code state}
         * adds the plan's moves and imports.
         */
        Execution(
                Plan plan,
                State stored,
                State state,
                RefreshSnapshot refresh,
                SecretUpkeep upkeep,
                boolean followsPlanning) {
            this.followsPlanning = followsPlanning;
            this.upkeep = upkeep;
            this.plan = plan;
            this.stored = stored;
            this.state = state;
            this.refresh = refresh;
            json = new StoredJson(new SecretDigest(plan.lineage()), context.types());
            entries = new JournalEntries(plan, refresh.outputs(), context.resolver());
            initialEntries = new ArrayList<>(plan.resourceUpdates());
            // A command stores only what its steps return. It must not settle a change that an apply has left
            // unfinished.
            if (!plan.isCommand()) {
                initialEntries.addAll(entries.refreshEntries(state, refresh.observed(), json));
            }
            conditions = new DeferredConditions(
                    plan.metadata(), new DeferredValues(context.resolver(), refresh.outputs()::get));
        }

        boolean changesNothing() {
            return plan.steps().isEmpty()
                    && initialEntries.isEmpty()
                    && plan.releases().isEmpty()
                    && !ExposedSecrets.areRemovedBy(plan)
                    && entries.outputEntries(state).isEmpty();
        }

        /** Ends an apply that has no steps. Only its conditions and checks can fail. */
        ApplyResult checkConditions() {
            List<ApplyResult.Failure> failures = conditions.checkUntouched(Set.of());
            return new ApplyResult(
                    state,
                    List.of(),
                    failures,
                    List.of(),
                    /* interrupted= */ false,
                    conditions.evaluateChecks(),
                    List.of());
        }

        ApplyResult run(BoundedReadBack boundedReadBack) {
            String checksum = PlanFile.checksum(plan, json);
            upkeep.beforeJournal();
            Journal journal = context.store().openJournal(stored, plan.topology(), checksum);
            ReleaseOrigin origin = new ReleaseOrigin(
                    plan.metadata().commit(),
                    RunOrigin.userIn(context.environment()),
                    context.clock().now().truncatedTo(ChronoUnit.SECONDS));
            JournalWriter writer = recordStart(journal);
            writer.enqueue(entries.releaseEntries(origin));
            announceSteps();
            PlanExecutor.ExecutionResult result = executeSteps(writer);
            recordEnd(writer, result);
            enter(Event.ApplyPhase.READ_BACK);
            // The read-back exists to catch what the run has assumed wrongly.
            context.hosts().forgetReadings();
            List<RunFinding> findings = boundedReadBack.findings(reach(result), context.redactor());
            journal.report(findings);
            journal.close(writer.state());
            stepWarnings.addAll(upkeep.cleanGenerations(writer.state()));
            return report(writer.state(), result, findings);
        }

        /**
         * Returns how far the apply got: the steps that started, those that completed, and those
         * that never started.
         */
        private ReadBack.Reach reach(PlanExecutor.ExecutionResult result) {
            Set<String> completed = Set.copyOf(result.completed());
            return new ReadBack.Reach(
                    steps(result.started()::contains),
                    steps(completed::contains),
                    steps(id -> !result.started().contains(id)));
        }

        private List<PlannedStep> steps(Predicate<String> ids) {
            return plan.steps().stream().filter(step -> ids.test(step.id())).toList();
        }

        private void announceSteps() {
            List<Event.UpcomingStep> upcoming = plan.steps().stream()
                    .map(planned -> new Event.UpcomingStep(
                            planned.id(), planned.step(), planned.step().titleGiven(planned.effects())))
                    .toList();
            SortedMap<Address, String> symbols = new TreeMap<>();
            if (!plan.isCommand()) {
                plan.changes().forEach(change -> symbols.put(change.address(), change.symbol()));
            }
            context.listener().onEvent(new Event.StepsPlanned(upcoming, symbols));
        }

        private JournalWriter recordStart(Journal journal) {
            journal.announce(PlannedRunChanges.of(plan, context.redactor()));
            JournalWriter writer = new JournalWriter(journal, stored, plan.topology());
            if (!initialEntries.isEmpty()) {
                writer.append(initialEntries);
            }
            return writer;
        }

        private PlanExecutor.ExecutionResult executeSteps(JournalWriter writer) {
            Set<Address> deleted = plan.changes().stream()
                    .filter(Change.Delete.class::isInstance)
                    .map(Change::address)
                    .collect(Collectors.toSet());
            RefreshView view = new RefreshView(
                    context,
                    state.ownership(plan.topology()),
                    refresh.outputs(),
                    refresh.observations(),
                    new Readings(),
                    deleted::contains,
                    resourcesAfterPlan());
            LateCheck.Watch watch = lateCheck.start(plan, view.desired(), view, refresh.cache());
            StepRunner runner =
                    new StepRunner(view, writer, entries, conditions, json, stopSignal, watch, followsPlanning);
            boolean destroysEverything = plan.desired().isEmpty();
            PlanExecutor.ExecutionResult result = new PlanExecutor(
                            plan.steps(),
                            destroysEverything,
                            runner,
                            context.parallelism(),
                            stopSignal,
                            context.listener())
                    .run();
            stepWarnings.addAll(runner.warnings());
            stepWarnings.addAll(watch.warnings());
            result.fatalError().ifPresent(cause -> {
                throw new JournalWriter.WriteException(cause);
            });
            return result;
        }

        /**
         * Returns the resources that will exist after the apply. A resource that a partial plan
         * leaves out, as with {@code -target}, keeps its stored spec.
         */
        private SortedMap<Address, Resource> resourcesAfterPlan() {
            TreeMap<Address, Resource> resources = new TreeMap<>();
            state.resources().forEach((address, kept) -> resources.put(address, kept.toResource()));
            plan.changes().forEach(change -> resources.remove(change.address()));
            resources.putAll(plan.desired());
            return resources;
        }

        private void recordEnd(JournalWriter writer, PlanExecutor.ExecutionResult result) {
            List<JournalEntry> last = new ArrayList<>();
            if (isComplete(result)) {
                last.addAll(entries.outputEntries(writer.state()));
            } else {
                last.addAll(UnfinishedReplacements.undo(writer.state(), Set.of()));
            }
            last.addAll(entries.passiveEntries(writer.state(), json));
            last.add(new JournalEntry.Closed(outcomeName(result)));
            writer.append(last);
        }

        /** Returns the word with which the journal records how the apply ended. */
        private String outcomeName(PlanExecutor.ExecutionResult result) {
            if (isComplete(result)) {
                return "complete";
            }
            return wasInterrupted(result) ? "stopped" : "failed";
        }

        private ApplyResult report(State after, PlanExecutor.ExecutionResult result, List<RunFinding> findings) {
            List<ApplyResult.Failure> failures = new ArrayList<>(result.failed());
            List<Diagnostic> warnings = new ArrayList<>(stepWarnings);
            if (isComplete(result)) {
                Set<Address> changed = plan.steps().stream()
                        .map(entry -> entry.step().address())
                        .collect(Collectors.toSet());
                failures.addAll(conditions.checkUntouched(changed));
                warnings.addAll(conditions.evaluateChecks());
            }
            return new ApplyResult(
                    after, result.completed(), failures, result.skipped(), wasInterrupted(result), warnings, findings);
        }

        private static boolean isComplete(PlanExecutor.ExecutionResult result) {
            return result.failed().isEmpty() && result.skipped().isEmpty();
        }

        private boolean wasInterrupted(PlanExecutor.ExecutionResult result) {
            return stopSignal.requestCount() > 0 && !result.skipped().isEmpty();
        }
    }
}
