package io.skep.plans.core.plan;

import io.skep.plans.core.config.Topology;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/**
 * The result of planning.
 *
 * @param plan the plan; empty if there are errors
 * @param diagnostics errors and warnings; the plan also contains the warnings
 * @param failedConditions the diagnostics that report failed conditions, by the resource that declares the condition
 * @param priorOutputs the outputs of the last apply, from the state that was planned against
 * @param topology the topology as it evaluates with the plan's values
 * @param values resolves every part of a value that the plan knows
 */
public record PlanResult(
        Optional<Plan> plan,
        Diagnostics diagnostics,
        SortedMap<Address, List<Diagnostic>> failedConditions,
        SortedMap<String, Value> priorOutputs,
        Topology topology,
        UnaryOperator<Value> values) {
    public PlanResult withPlan(Plan other) {
        return new PlanResult(Optional.of(other), diagnostics, failedConditions, priorOutputs, topology, values);
    }
}
