package io.skep.plans.core.diff;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Computes the values that the topology's {@code output} blocks will have after the apply. A resource that the
 * plan leaves out or defers contributes its current values.
 *
 * @param selected the changes that the plan makes
 * @param isPartial whether the plan may leave out resources
 */
public record PlannedOutputs(PlanInputs inputs, SortedMap<Address, Change> selected, boolean isPartial) {

    /**
     * Returns the outputs by name.
     *
     * @param kept the stored values of the outputs that could not be evaluated
     * @param planned gives the outputs of a resource once its change is made
     */
    public SortedMap<String, Value> of(Topology topology, Map<String, Value> kept, Function<Address, Entries> planned) {
        if (inputs.options().isDestroy()) {
            return afterDestroy(topology);
        }
        Function<Address, Entries> known =
                address -> selected.containsKey(address) ? planned.apply(address) : inputs.outputs(address);
        DeferredValues values = isPartial
                ? DeferredValues.beforeChanges(inputs.resolver(), known)
                : new DeferredValues(inputs.resolver(), known);
        TreeMap<String, Value> outputs = new TreeMap<>(kept);
        topology.outputs().forEach((name, declared) -> {
            Value value = values.resolveKnown(declared);
            Value stored = inputs.state().outputs().get(name);
            if (!staysUnknown(value)) {
                outputs.put(name, value);
            } else if (stored != null && !OpaqueValues.containsUnknown(stored)) {
                outputs.put(name, stored);
            }
        });
        return outputs;
    }

    /** Returns whether a value needs a resource that does not exist, and that this plan does not create. */
    private boolean staysUnknown(Value value) {
        return isPartial
                && Address.originsOf(value)
                        .anyMatch(resource -> !selected.containsKey(resource)
                                && inputs.outputs(resource).entries().isEmpty());
    }

    /** A full destroy leaves no outputs. A partial one keeps the outputs that use none of the destroyed resources. */
    private SortedMap<String, Value> afterDestroy(Topology topology) {
        TreeMap<String, Value> outputs = new TreeMap<>();
        if (isPartial) {
            outputs.putAll(inputs.state().outputs());
            outputs.keySet()
                    .removeIf(name -> Address.originsOf(topology.outputs().getOrDefault(name, Value.NOTHING))
                            .anyMatch(address -> selected.containsKey(address)));
        }
        return outputs;
    }
}
