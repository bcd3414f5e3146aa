package io.skep.plans.core.plan;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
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
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Evaluates, refreshes and asks the providers until the topology has been evaluated with the values of its own plan. The first round
 * takes the state's values, so it is the last unless the plan changes one that evaluation asks for. Each further round settles at
 * least one more level of dependencies. A provider is never asked the same thing twice.
 */
final class PlanRounds {
    /** Only a value that changes each time that it is read needs this many. */
    private static final int MAX_ROUNDS = 200;

    private final OperationContext context;
    private final Planner planner;
    private final State state;
    private final PlanOptions options;
    private final Map<Address, Answer> answers = new ConcurrentHashMap<>();

    /** All that the planner needs. */
    record Round(Topology topology, RefreshSnapshot refresh, Decisions decisions) {
        /** Returns the topology with the exact values that the refresh has found for it. */
        Topology pinned() {
            TreeMap<Address, Resource> desired = new TreeMap<>(topology.resources());
            refresh.pinned()
                    .forEach((address, pinned) -> desired.computeIfPresent(
                            address, (_, resource) -> resource.withSpec(pinned.applyTo(resource.spec()))));
            return topology.with(desired);
        }
    }

    @FunctionalInterface
    interface Refresh {
        RefreshSnapshot of(Topology topology) throws InterruptedException;
    }

    private record Answer(List<Object> inputs, Decision decision) {}

    PlanRounds(OperationContext context, Planner planner, State state, PlanOptions options) {
        this.context = context;
        this.planner = planner;
        this.state = state;
        this.options = options;
    }

    /** Returns the last round. */
    Round run(Topology unplanned, Refresh refresh) throws InterruptedException {
        Topology topology = StoredValues.evaluate(unplanned, () -> state, context.types(), context.resolver());
        for (int count = 0; count < MAX_ROUNDS; count++) {
            Round round = new Round(topology, refresh.of(topology), new Decisions());
            boolean asks = options.usesTopology() && topology.evaluation().asked();
            if (!asks
                    && round.refresh().observed().keySet().stream()
                            .noneMatch(address -> Kinds.isFromProvider(address.kind()))) {
                return round;
            }
            UnaryOperator<Value> values = decide(round);
            if (!asks || topology.evaluation().isCurrent().test(values)) {
                return round;
            }
            topology = topology.evaluation().again().apply(values);
        }
        throw new UserError(
                "The instances of the topology keep changing, because a count or for_each uses a value that differs each time that it is read.");
    }

    /** Asks the planner's questions, all that are open at once, until none is left. Returns what the plan then knows. */
    private UnaryOperator<Value> decide(Round round) throws InterruptedException {
        ReadContext view = new Refresher(context).readContext(state, round.refresh());
        Topology topology = round.pinned();
        while (true) {
            Decisions pass = round.decisions().pass(true);
            UnaryOperator<Value> values =
                    planner.ask(topology, state, round.refresh().observed(), options, pass);
            if (pass.questions().isEmpty()) {
                return values;
            }
            for (Decision decision :
                    FanOut.map(pass.questions(), context.parallelism(), question -> answer(view, question))) {
                round.decisions().add(decision);
                // The state is to hold what a data source gave for its planned arguments.
                if (decision.change() instanceof Change.NoOp(Address address) && address.is(Kinds.DATA)) {
                    round.refresh().outputs().merge(address, decision.outputs());
                }
            }
        }
    }

    private Decision answer(ReadContext view, Question question) throws InterruptedException {
        List<Entries> providers = question.declared().stream()
                .flatMap(resource -> resource.dependencies().stream())
                .filter(dependency -> dependency.is(Kinds.PROVIDER))
                .map(question::specOf)
                .toList();
        Lifecycle lifecycle = question.lifecycle();
        List<Object> inputs = List.of(
                question.spec(),
                providers,
                question.stored(),
                question.deposed(),
                question.observed(),
                question.requested(),
                question.dependencyChanges(),
                question.removal(),
                lifecycle.ignoresAll(),
                lifecycle.ignoredPaths(),
                lifecycle.createBeforeDestroy());
        Answer answer = answers.get(question.address());
        if (answer == null || !answer.inputs().equals(inputs)) {
            answer = new Answer(inputs, ((Deciding) context.types().of(question.address())).decide(view, question));
            answers.put(question.address(), answer);
        }
        return answer.decision();
    }
}
