package io.skep.plans.core.plan;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.Readings;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.diff.IgnoreChanges;
import io.skep.plans.core.diff.UnfinishedApplies;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.IgnoredParts;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.plan.PlanRounds.Round;
import io.skep.plans.core.refresh.DriftConfirmation;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.survey.SurveyResults;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.failure.DiagnosticKind;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.readings.RememberingHosts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.UnknownField;
import io.skep.plans.schema.UnknownFieldException;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Creates a plan: locks and loads the state, refreshes all resources, asks the providers, drafts a plan with the {@link Planner},
 * and plans again if a survey of its changes has found something. Changes nothing, except that it initializes the state if there is none.
 */
public final class PlanOperation {
    private final OperationContext context;
    private final boolean isForFile;

    public PlanOperation(OperationContext context) {
        this(context, /* isForFile= */ false);
    }

    /** @param isForFile whether the plan will be saved, which takes the digest of every secret */
    public PlanOperation(OperationContext context, boolean isForFile) {
        this.isForFile = isForFile;
        this.context = context.withHosts(new RememberingHosts(context.hosts(), context.clock()::now));
    }

    /**
     * Creates the plan. Throws {@code StateLockedException} if the state is locked, and {@code UserError} if it cannot
     * be read.
     */
    public PlanResult run(Topology topology, PlanOptions options) throws InterruptedException {
        return run(topology, options, _ -> {});
    }

    /** Creates the plan, and passes on the refresh that it is based on. */
    public PlanResult run(Topology topology, PlanOptions options, Consumer<RefreshSnapshot> onRefresh)
            throws InterruptedException {
        try (StateLock _ = context.store().lock("plan", context.lockTimeout())) {
            // Whatever was read before the lock was taken may be out of date.
            context.hosts().forgetReadings();
            Optional<State> stored = context.store().load();
            State loaded = stored.orElseGet(
                    () -> State.empty(context.lineageGenerator().get(), topology.name()));
            Readings reads = new Readings();
            State state = options.isDestroy() && hasComputedProtection(topology)
                    ? StoredValues.withCurrentData(topology, loaded, /* fallsBackToState= */ false, context)
                    : loaded;
            Round round = new PlanRounds(context, planner(state), state, options)
                    .run(topology, current -> refresh(current, state, options, reads));
            onRefresh.accept(round.refresh());
            PlanResult draft = plan(round, state, options, round.refresh().surveys());
            if (stored.isEmpty()) {
                storeLineage(state, draft);
            }
            if (draft.plan().isPresent()) {
                if (isForFile) {
                    // Only under the lock do the digests get into the index, where the apply finds them.
                    SecretDigest digests = new SecretDigest(state.lineage());
                    draft.plan().get().desired().values().forEach(resource -> digests.prepare(resource.spec()));
                }
                context.store()
                        .saveDigests(
                                state.lineage(), round.topology().resources().values(), /* isApplied= */ false);
            }
            PlanResult result =
                    withConfirmedDrift(replanWithSurveyedChanges(draft, round, state, options), round, state);
            if (options.mode() == PlanOptions.Mode.NORMAL
                    && !options.isPartial()
                    && result.plan().isPresent()
                    && context.store().needsCleanup()) {
                result = result.withPlan(result.plan().get().withForecasts(ExposedSecrets.REMOVAL));
            }
            return options.refresh() ? withSurveyedEffects(result, state, round.refresh()) : result;
        } catch (UnknownFieldException failure) {
            throw located(failure, topology);
        }
    }

    /**
     * Adds the names of the affected resources to an error about a field that is unknown. A rule reads the specs of
     * many resources, so the error does not say whose field it was. This method finds the resources in which a field of
     * that name waits for the same outputs.
     */
    private static UnknownFieldException located(UnknownFieldException failure, Topology topology) {
        Set<Value.Origin> origins = OpaqueValues.origins(
                failure.fields().stream().map(UnknownField::value).toList());
        String name = failure.fields().getFirst().name();
        List<String> owners = topology.resources().values().stream()
                .filter(resource -> awaits(resource.spec(), name, origins))
                .map(resource ->
                        resource.address() + (resource.location().isEmpty() ? "" : " (" + resource.location() + ")"))
                .toList();
        return owners.isEmpty() ? failure : failure.of(Wording.list(owners, 3));
    }

    /** Returns whether a field of this name, at any depth, depends on one of the outputs. */
    private static boolean awaits(Value value, String name, Set<Value.Origin> origins) {
        return switch (Values.revealed(value)) {
            case Entries block ->
                OpaqueValues.origins(List.of(block.get(name))).stream().anyMatch(origins::contains)
                        || block.entries().values().stream().anyMatch(inner -> awaits(inner, name, origins));
            case Value.Items(List<Value> items) -> items.stream().anyMatch(item -> awaits(item, name, origins));
            default -> false;
        };
    }

    /** Plans against an empty state that is not stored. Only providers are asked; all else is taken to be absent. */
    public PlanResult runWithoutState(Topology topology, State empty, PlanOptions options) throws InterruptedException {
        Readings reads = new Readings();
        Round round = new PlanRounds(context, planner(empty), empty, options).run(topology, current -> {
            SortedMap<Address, Resource> provided = new TreeMap<>(current.resources());
            provided.keySet().removeIf(address -> !Kinds.isFromProvider(address.kind()));
            return new Refresher(context, IgnoredParts.UNKNOWN, reads).refresh(empty, provided, current.name());
        });
        return plan(round, empty, options, SurveyResults.NONE);
    }

    /**
     * Returns whether any {@code prevent_destroy} may depend on a data source. A destroy normally reads no data
     * sources. In this case it must, because their values in the state may be out of date.
     */
    private static boolean hasComputedProtection(Topology topology) {
        return topology.directives().blocks().stream()
                .anyMatch(block -> !block.location().isEmpty()
                        && (topology.evaluation().needsResourceValues()
                                || OpaqueValues.containsUnknown(block.preventDestroy())));
    }

    private Planner planner(State state) {
        return new Planner(context.types(), context.rules(), context.resolver(), new SecretDigest(state.lineage()));
    }

    /**
     * Some surveys know what to read from the hosts only once they see the changes, such as the size of a volume that moves. The
     * planner reads nothing, so it runs a second time with what they found. Returns the draft if they needed nothing.
     */
    private PlanResult replanWithSurveyedChanges(PlanResult draft, Round round, State state, PlanOptions options)
            throws InterruptedException {
        if (!options.refresh() || draft.plan().isEmpty()) {
            return draft;
        }
        Plan plan = draft.plan().get();
        // With the refresh's cache, a survey finds the nodes and services without asking for them again.
        ReadContext view = new RefreshView(
                context,
                state.ownership(state.topology()),
                round.refresh().outputs(),
                round.refresh().observations(),
                round.refresh().cache(),
                _ -> false,
                round.pinned().resources());
        SurveyResults found = context.rules().surveyChanges(view, scopeOf(plan), plan.changes());
        return found.isEmpty()
                ? draft
                : plan(round, state, options, round.refresh().surveys().plus(found));
    }

    private PlanResult withConfirmedDrift(PlanResult result, Round round, State state) throws InterruptedException {
        if (result.plan().isEmpty() || result.plan().get().drift().isEmpty()) {
            return result;
        }
        Plan plan = result.plan().get();
        State moved =
                MovedResources.of(round.topology(), state, context.types()).state();
        List<Change> drift =
                new DriftConfirmation(context, moved, round.refresh()).confirm(plan.drift(), plan.desired());
        // A refresh-only plan must show all that it writes to the state.
        if (plan.metadata().mode() != PlanOptions.Mode.REFRESH_ONLY) {
            drift = new UnfinishedApplies(moved, context.store().latestRuns(UnfinishedApplies.LOOKBACK))
                    .removeConsequences(drift);
        }
        return result.withPlan(plan.withDrift(drift));
    }

    private PlanResult withSurveyedEffects(PlanResult result, State state, RefreshSnapshot refresh)
            throws InterruptedException {
        if (result.plan().isEmpty() || result.plan().get().steps().isEmpty()) {
            return result;
        }
        Plan plan = result.plan().get();
        ReadContext view = new Refresher(context).readContext(state, refresh);
        Entries found = context.rules().surveyEffects(view, scopeOf(plan), plan.changes(), plan.effects());
        return result.withPlan(plan.withForecasts(found));
    }

    private SurveyScope scopeOf(Plan plan) {
        return SurveyScope.of(plan.desired(), context.parallelism());
    }

    /**
     * Stores an empty state with its new lineage, so that planning again produces an identical plan.
     *
     * <p>Stores nothing if the plan was refused because it needs an encrypted state. The user will set an encryption
     * key next, and skep would then reject an unencrypted state, even an empty one.
     */
    private void storeLineage(State state, PlanResult draft) {
        if (draft.diagnostics().list().stream().noneMatch(DiagnosticKind.ENCRYPTION_REQUIRED::matches)) {
            context.store().create(state.topology(), state.lineage());
        }
    }

    private RefreshSnapshot refresh(Topology topology, State state, PlanOptions options, Readings reads)
            throws InterruptedException {
        boolean usesTopology = options.usesTopology();
        State moved = MovedResources.of(topology, state, context.types()).state();
        Directives directives = usesTopology ? topology.directives() : Directives.NONE;
        SortedMap<Address, Resource> desired = usesTopology ? topology.resources() : new TreeMap<>();
        context.store().recallDigests(topology.resources().values());
        RefreshSnapshot refresh = new Refresher(
                        context, IgnoreChanges.forRefresh(topology, moved, context.types(), options.isDestroy()), reads)
                .refresh(moved, desired, topology.name(), directives, options.refresh());
        // A partial plan, or one with an unreachable engine, may leave out the loading of image archives. The planner
        // then needs to know which services use a preloaded image.
        boolean mayOmitLoads = options.isPartial()
                || refresh.observed().entrySet().stream()
                        .anyMatch(found ->
                                found.getKey().is(Kinds.ENGINE) && found.getValue() instanceof Observed.Unreachable);
        return mayOmitLoads && options.mode() == PlanOptions.Mode.NORMAL
                ? withPreloadedServices(refresh, topology, moved)
                : refresh;
    }

    private RefreshSnapshot withPreloadedServices(RefreshSnapshot refresh, Topology topology, State state) {
        RefreshView view = new RefreshView(
                context,
                state.ownership(topology.name()),
                refresh.outputs(),
                refresh.observations(),
                new Readings(),
                _ -> false,
                new Round(topology, refresh, new Decisions()).pinned().resources());
        SurveyResults surveys = refresh.surveys().with(PreloadedServices.class, PreloadedServices.read(view));
        return new RefreshSnapshot(
                refresh.observed(),
                refresh.silences(),
                refresh.outputs(),
                refresh.pinned(),
                surveys,
                refresh.hosts(),
                refresh.cache());
    }

    private PlanResult plan(Round round, State state, PlanOptions options, SurveyResults surveys) {
        TreeMap<Address, List<Diagnostic>> diagnostics = new TreeMap<>();
        round.refresh().pinned().forEach((address, pinned) -> diagnostics.put(address, pinned.diagnostics()));
        round.diagnostics()
                .forEach((address, found) -> diagnostics.merge(
                        address,
                        found,
                        (first, more) ->
                                Stream.concat(first.stream(), more.stream()).toList()));
        PlanResult result = planner(state)
                .plan(
                        round.pinned(),
                        state,
                        round.refresh().observations(),
                        options,
                        diagnostics,
                        surveys,
                        round.decisions());
        return new PlanResult(
                result.plan().map(plan -> plan.withWarningTexts(context.redactor()::redactOwn)),
                result.diagnostics(),
                result.failedConditions(),
                result.priorOutputs(),
                round.topology(),
                result.values());
    }
}
