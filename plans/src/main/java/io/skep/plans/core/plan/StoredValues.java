package io.skep.plans.core.plan;

import io.skep.plans.concurrent.Readings;
import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.IgnoredParts;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Evaluates a topology for commands that make no plan. Where an expression such as {@code count} needs the value of a
 * resource, it gets the value in the state.
 */
public final class StoredValues {
    private StoredValues() {}

    /** Returns a topology as it evaluates with the state's values. The state is loaded only if the topology needs any. */
    public static Topology evaluate(
            Topology topology, Supplier<State> state, ResourceTypes types, ValueResolver resolver) {
        if (!topology.evaluation().needsResourceValues()) {
            return topology;
        }
        DeferredValues stored = DeferredValues.ofState(resolver, afterMoves(topology, state.get(), types));
        return topology.evaluatedWith(stored::resolveKnown);
    }

    /** Returns a state in which the topology's {@code moved} blocks have taken effect. */
    public static State afterMoves(Topology topology, State state, ResourceTypes types) {
        return MovedResources.of(topology, state, types).state();
    }

    /**
     * Returns a state with what the topology's data sources give now.
     *
     * @param fallsBackToState whether one that cannot be read keeps its stored values, instead of having none
     */
    public static State withCurrentData(
            Topology unplanned, State stored, boolean fallsBackToState, OperationContext context)
            throws InterruptedException {
        Readings reads = new Readings();
        State state = stored;
        Set<Address> done = new HashSet<>();
        while (true) {
            State known = state;
            Topology topology = evaluate(unplanned, () -> known, context.types(), context.resolver());
            TreeMap<Address, Resource> passive = new TreeMap<>(topology.resources());
            passive.keySet().removeIf(address -> !Kinds.isPassive(address.kind()));
            // A result may feed the count of another data source, so repeat until no new one appears.
            if (!done.addAll(passive.keySet())) {
                return state;
            }
            SortedMap<Address, Observed> read = new Refresher(context, IgnoredParts.UNKNOWN, reads)
                    .refresh(stored, passive, stored.topology(), Directives.NONE, false)
                    .observed();
            TreeMap<Address, ResourceState> resources = new TreeMap<>(stored.resources());
            for (Resource resource : passive.values()) {
                if (resource.address().is(Kinds.DATA)) {
                    resources.put(resource.address(), dataSourceState(resource, read, stored, fallsBackToState));
                }
            }
            state = stored.withResources(resources);
        }
    }

    private static ResourceState dataSourceState(
            Resource data, Map<Address, Observed> read, State stored, boolean fallsBackToState) {
        Optional<ResourceState> previous = stored.resource(data.address());
        Entries outputs = Entries.NONE;
        if (read.get(data.address()) instanceof Observed.Present present) {
            outputs = present.outputs();
        } else if (fallsBackToState && previous.isPresent()) {
            outputs = previous.get().outputs();
        }
        Entries spec = previous.map(ResourceState::spec).orElse(Entries.NONE);
        return ResourceState.settled(data.address(), spec, outputs, data.dependencies());
    }
}
