package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.IgnoredParts;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.RepeatedReads;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Evaluates a topology without a plan: with the values of the state, and if need be with those that its data sources have now. */
public final class StoredValues {
    private StoredValues() {}

    /** Returns a topology as it evaluates with the state's values. The state is loaded only if the topology needs any. */
    public static Topology evaluate(
            Topology topology, Supplier<State> state, ResourceTypes types, ValueResolver resolver) {
        return topology.evaluation().asked()
                ? topology.evaluatedWith(DeferredValues.ofState(
                        resolver,
                        MovedResources.of(topology, state.get(), types).state())::resolveKnown)
                : topology;
    }

    /** Returns a state in which the topology's {@code moved} blocks have taken effect. */
    public static State afterMoves(Topology topology, State state, ResourceTypes types) {
        return MovedResources.of(topology, state, types).state();
    }

    /**
     * Returns a state with what the topology's data sources give now.
     *
     * @param orStored whether one that cannot be read keeps its stored values, instead of having none
     */
    public static State withCurrentData(Topology unplanned, State stored, boolean orStored, OperationContext context)
            throws InterruptedException {
        RepeatedReads reads = new RepeatedReads();
        State state = stored;
        Set<Address> done = new HashSet<>();
        while (true) {
            State known = state;
            Topology topology = evaluate(unplanned, () -> known, context.types(), context.resolver());
            TreeMap<Address, Resource> passive = new TreeMap<>(topology.resources());
            passive.keySet().removeIf(address -> !Kinds.isPassive(address.kind()));
            // What is read may give instances to further data sources.
            if (!done.addAll(passive.keySet())) {
                return state;
            }
            SortedMap<Address, Observed> read = new Refresher(context, IgnoredParts.UNKNOWN, reads)
                    .refresh(stored, passive, stored.topology(), Directives.NONE, false)
                    .observed();
            TreeMap<Address, ResourceState> resources = new TreeMap<>(stored.resources());
            passive.values().stream()
                    .filter(resource -> resource.address().is(Kinds.DATA))
                    .forEach(data -> resources.put(
                            data.address(),
                            ResourceState.settled(
                                    data.address(),
                                    stored.resource(data.address())
                                            .map(ResourceState::spec)
                                            .orElse(Entries.NONE),
                                    read.get(data.address()) instanceof Observed.Present present
                                            ? present.outputs()
                                            : stored.resource(data.address())
                                                    .filter(_ -> orStored)
                                                    .map(ResourceState::outputs)
                                                    .orElse(Entries.NONE),
                                    data.dependencies())));
            state = new State(stored.lineage(), stored.serial(), stored.topology(), resources, stored.outputs());
        }
    }
}
