package io.skep.plans.core.plan;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.EvaluationStatus;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.Deciding.Decision;
import io.skep.plans.core.model.Deciding.Question;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Repeats evaluation and refresh until the topology agrees with its own plan.
 *
 * <p>Evaluation and planning can need each other. In this topology, the number of DNS records depends on a value that
 * the plan may change:
 *
 * <pre>{@code
 * resource "terraform_data" "names" { input = ["a", "b"] }   # the state has ["a"]
 * resource "dns_record" "all"       { for_each = toset(terraform_data.names.input) }
 * }</pre>
 *
 * <ol>
 *   <li>Round 1 evaluates {@code for_each} with the value in the state, and gets the record {@code a}. It refreshes the
 *       resources, and the providers plan their changes. The planned {@code input} differs from the value that the
 *       evaluation used.
 *   <li>Round 2 evaluates {@code for_each} with the planned value, and gets the records {@code a} and {@code b}. The
 *       providers only have to plan {@code b}. No value has changed, so this round is the last.
 * </ol>
 *
 * <p>Most plans take one round. Each further round settles at least one more level of dependencies.
 */
final class PlanRounds {
    /** Only a value that changes each time that it is read needs this many. */
    private static final int MAX_ROUNDS = 200;

    private final OperationContext context;
    private final Planner planner;
    private final State state;
    private final PlanOptions options;

    /** Kept across rounds, so that no provider plans the same change twice. */
    private final Map<Address, CachedDecision> cachedDecisions = new ConcurrentHashMap<>();

    /** The result of one round, from which the planner can compute a plan without any I/O. */
    record Round(
            Topology topology,
            RefreshSnapshot refresh,
            Decisions decisions,
            SortedMap<Address, List<Diagnostic>> diagnostics) {

        Round(Topology topology, RefreshSnapshot refresh, Decisions decisions) {
            this(topology, refresh, decisions, new TreeMap<>());
        }

        /** Returns the topology with the exact values that the refresh has found for it. */
        Topology pinned() {
            TreeMap<Address, Resource> desired = new TreeMap<>(topology.resources());
            refresh.pinned()
                    .forEach((address, pinned) -> desired.computeIfPresent(
                            address, (_, resource) -> resource.withSpec(pinned.applyTo(resource.spec()))));
            return topology.with(desired);
        }

        private boolean involvesProviders() {
            return refresh.observed().keySet().stream().anyMatch(address -> Kinds.isFromProvider(address.kind()));
        }
    }

    /** Refreshes the resources of a round's topology. */
    @FunctionalInterface
    interface Refresh {
        RefreshSnapshot of(Topology topology) throws InterruptedException;
    }

    /** A provider's decision, which holds for as long as its inputs stay the same. */
    private record CachedDecision(List<Object> inputs, Decision decision) {}

    PlanRounds(OperationContext context, Planner planner, State state, PlanOptions options) {
        this.context = context;
        this.planner = planner;
        this.state = state;
        this.options = options;
    }

    /** Runs as many rounds as the topology needs, and returns the last. */
    Round run(Topology unplanned, Refresh refresh) throws InterruptedException {
        Topology topology = StoredValues.evaluate(unplanned, () -> state, context.types(), context.resolver());
        ImpliedRound implied = new ImpliedRound(context, planner, state, options);
        for (int count = 0; count < MAX_ROUNDS; count++) {
            Topology assumed = implied.assume(topology);
            Round round = new Round(assumed, refresh.of(assumed), new Decisions());
            EvaluationStatus evaluation = topology.evaluation();
            boolean dependsOnPlan = options.usesTopology() && evaluation.needsResourceValues();
            if (!dependsOnPlan && !round.involvesProviders()) {
                return complete(topology, round, implied, refresh);
            }

            UnaryOperator<Value> plannedValues = letProvidersDecide(round);
            if (!dependsOnPlan || evaluation.holdsFor(plannedValues)) {
                return complete(topology, round, implied, refresh);
            }
            topology = evaluation.reevaluateWith(plannedValues);
        }
        throw new UserError(
                "The instances of the topology keep changing, because a count or for_each uses a value that differs each time that it is read.");
    }

    /** Adds what the refresh implies, which takes one more round unless the state has predicted it. */
    private Round complete(Topology evaluated, Round written, ImpliedRound implied, Refresh refresh)
            throws InterruptedException {
        Topology revised = implied.revise(evaluated, written);
        Round assumed = revised.resources().equals(evaluated.resources())
                ? written
                : refreshed(implied.assume(revised), implied, refresh);
        Topology topology = implied.complete(revised, assumed);
        if (topology.resources().equals(assumed.topology().resources())
                && topology.directives().equals(assumed.topology().directives())) {
            return new Round(topology, assumed.refresh(), assumed.decisions(), implied.diagnostics());
        }
        return refreshed(topology, implied, refresh);
    }

    private Round refreshed(Topology topology, ImpliedRound implied, Refresh refresh) throws InterruptedException {
        Round round = new Round(topology, refresh.of(topology), new Decisions(), implied.diagnostics());
        if (round.involvesProviders()) {
            letProvidersDecide(round);
        }
        return round;
    }

    /**
     * Has the providers decide the changes of their resources, one level of dependencies at a time. The planner lists
     * the resources whose dependencies are decided, and their providers answer in parallel.
     *
     * @return a function that fills in every part of a value that the plan now knows
     */
    private UnaryOperator<Value> letProvidersDecide(Round round) throws InterruptedException {
        ReadContext reads = new Refresher(context).readContext(state, round.refresh());
        Topology topology = round.pinned();
        while (true) {
            Decisions pass = round.decisions().startCollectingPass();
            UnaryOperator<Value> plannedValues =
                    planner.collectQuestions(topology, state, round.refresh().observations(), options, pass);
            if (pass.questions().isEmpty()) {
                return plannedValues;
            }

            List<Decision> decisions =
                    FanOut.map(pass.questions(), context.parallelism(), question -> askProvider(reads, question));
            decisions.forEach(decision -> addToRound(decision, round));
        }
    }

    private static void addToRound(Decision decision, Round round) {
        round.decisions().add(decision);
        // A data source was just read with its planned arguments, and the state must get that result.
        if (decision.change() instanceof Change.NoOp(Address address) && address.is(Kinds.DATA)) {
            round.refresh().outputs().merge(address, decision.outputs());
        }
    }

    private Decision askProvider(ReadContext reads, Question question) throws InterruptedException {
        List<Object> inputs = inputsOf(question);
        CachedDecision cached = cachedDecisions.get(question.address());
        if (cached != null && cached.inputs().equals(inputs)) {
            return cached.decision();
        }

        Deciding provider = (Deciding) context.types().of(question.address());
        Decision decision = provider.decide(reads, question);
        cachedDecisions.put(question.address(), new CachedDecision(inputs, decision));
        return decision;
    }

    /** Returns the parts of a question that can affect the provider's decision. */
    private static List<Object> inputsOf(Question question) {
        List<Entries> providerConfigurations = question.declared().stream()
                .flatMap(resource -> resource.dependencies().stream())
                .filter(dependency -> dependency.is(Kinds.PROVIDER))
                .map(question::specOf)
                .toList();
        Lifecycle lifecycle = question.lifecycle();
        return List.of(
                question.spec(),
                providerConfigurations,
                question.stored(),
                question.deposed(),
                question.observed(),
                question.requested(),
                question.dependencyChanges(),
                question.removal(),
                lifecycle.ignoresAll(),
                lifecycle.ignoredPaths(),
                lifecycle.createBeforeDestroy());
    }
}
