package io.skep.cli.testrunner;

import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.expression.ExpressionSession;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Deciding;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The values of a topology that are known at one point in a test run: before the plan, after the plan, or after the
 * apply.
 */
final class TestSnapshot {

    private final Topology topology;
    private final DeferredValues deferred;

    private TestSnapshot(Topology topology, DeferredValues deferred) {
        this.topology = topology;
        this.deferred = deferred;
    }

    /** Returns a snapshot in which all resource outputs come from the state. */
    static TestSnapshot fromState(Topology topology, ValueResolver resolver, Optional<State> state) {
        return new TestSnapshot(topology, new DeferredValues(resolver, resourceOutputs(state)));
    }

    /**
     * Returns a snapshot after planning, in which the outputs of resources that will be created or replaced are
     * unknown, except for what their providers have planned.
     */
    static TestSnapshot fromPlan(
            Topology topology,
            ValueResolver resolver,
            Optional<State> state,
            Plan plan,
            Map<Address, Observed> observed) {
        TreeMap<Address, Change> changes = new TreeMap<>();
        plan.changes().forEach(change -> changes.put(change.address(), change));
        Function<Address, Entries> priorOutputs = resourceOutputs(state);
        return new TestSnapshot(topology, new DeferredValues(resolver, address -> switch (changes.get(address)) {
            case Change.NoOp _
            when address.is(Kinds.DATA) && observed.get(address) instanceof Observed.Present read -> read.outputs();
            case Change.Create create when Kinds.isFromProvider(address.kind()) -> planned(create.after());
            case Change.Update update when Kinds.isFromProvider(address.kind()) -> planned(update.after());
            case Change.Replace replace when Kinds.isFromProvider(address.kind()) -> planned(replace.after());
            case null -> priorOutputs.apply(address);
            case Change.NoOp _, Change.Update _ -> priorOutputs.apply(address);
            case Change.Create _, Change.Replace _, Change.Delete _, Change.Forget _ -> Entries.NONE;
        }));
    }

    /** A provider plans the whole object, so an attribute that it leaves out is null. */
    private static Entries planned(Entries after) {
        return after.with(Deciding.OBJECT, Values.bool(true));
    }

    private static Function<Address, Entries> resourceOutputs(Optional<State> state) {
        return address -> state.flatMap(current -> current.resource(address))
                .map(ResourceState::outputs)
                .orElse(Entries.NONE);
    }

    /** Returns the topology's outputs, resolved as far as possible. */
    SortedMap<String, Value> outputs() {
        TreeMap<String, Value> outputs = new TreeMap<>(topology.outputs());
        outputs.replaceAll((_, value) -> deferred.resolveKnown(value));
        return outputs;
    }

    /** Returns the topology's checks, resolved as far as possible. */
    List<Check> checks() {
        return topology.directives().checks().stream()
                .map(check -> check.resolvedBy(deferred::resolveKnown))
                .toList();
    }

    /**
     * Returns the session in which {@code assert} expressions are evaluated.
     *
     * @param runOutputs the outputs of earlier runs, by run name
     */
    ExpressionSession expressionSession(
            ExpressionSession topologySession, Entries runOutputs, List<String> hosts, Optional<Value> plan) {
        TreeMap<String, Value> extraScope = new TreeMap<>();
        extraScope.put("output", new Entries(outputs()));
        extraScope.put("run", runOutputs);
        extraScope.put("world", Entries.NONE.with("hosts", Values.texts(hosts)));
        plan.ifPresent(value -> extraScope.put("plan", value));
        return topologySession.withKnownValues(deferred::resolveKnown, extraScope);
    }
}
