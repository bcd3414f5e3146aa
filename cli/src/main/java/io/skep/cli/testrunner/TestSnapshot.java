package io.skep.cli.testrunner;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.view.plan.PlanJson;
import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.JsonDecoder;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** What is known of a topology at one moment of a test: before its plan, when it is planned, or when it is applied. */
final class TestSnapshot {

    private final Topology topology;
    private final DeferredValues resolution;

    private TestSnapshot(Topology topology, DeferredValues resolution) {
        this.topology = topology;
        this.resolution = resolution;
    }

    /** When all that is recorded is so. */
    static TestSnapshot recorded(Topology topology, ValueResolver resolving, Optional<State> state) {
        return new TestSnapshot(topology, new DeferredValues(resolving, outputs(state)));
    }

    /** When this plan is made: what it makes, and makes anew, is not known yet. */
    static TestSnapshot planned(Topology topology, ValueResolver resolving, Optional<State> state, Plan plan) {
        TreeMap<Address, Change> changes = new TreeMap<>();
        plan.changes().forEach(change -> changes.put(change.address(), change));
        Function<Address, Entries> recorded = outputs(state);
        return new TestSnapshot(topology, new DeferredValues(resolving, address -> switch (changes.get(address)) {
            case null -> recorded.apply(address);
            case Change.NoOp _, Change.Update _ -> recorded.apply(address);
            case Change.Create _, Change.Replace _, Change.Delete _, Change.Forget _ -> Entries.NONE;
        }));
    }

    private static Function<Address, Entries> outputs(Optional<State> state) {
        return address -> state.flatMap(known -> known.recorded(address))
                .map(ResourceState::outputs)
                .orElse(Entries.NONE);
    }

    /** The topology's outputs, as far as they are known. */
    SortedMap<String, Value> outputs() {
        TreeMap<String, Value> outputs = new TreeMap<>(topology.outputs());
        outputs.replaceAll((_, value) -> resolution.known(value));
        return outputs;
    }

    /** The topology's checks, as far as they are known. */
    List<Check> checks() {
        return topology.directions().checks().stream()
                .map(check -> new Check(
                        check.name(), check.asserts().stream().map(this::known).toList()))
                .toList();
    }

    private Condition known(Condition condition) {
        return new Condition(
                resolution.known(condition.holds()), resolution.known(condition.message()), condition.place());
    }

    /** Expressions as an {@code assert} sees them; {@code earlier} are the outputs of earlier runs, by their names. */
    ExpressionSession expressions(ExpressionSession topologys, Entries earlier, List<String> hosts, Optional<Plan> plan) {
        TreeMap<String, Value> more = new TreeMap<>();
        more.put("output", new Entries(outputs()));
        more.put("run", earlier);
        more.put("world", Entries.NONE.with("hosts", Values.texts(hosts)));
        plan.ifPresent(made ->
                more.put("plan", JsonDecoder.value(new PlanJson(SkepVersion.NUMBER).plan(made, Optional.empty()))));
        return topologys.seeing(resolution::known, more);
    }
}
