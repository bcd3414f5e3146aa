package io.skep.plans.core.plan;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What planning came to.
 *
 * @param plan empty where there are errors
 * @param diagnostics errors and warnings; the warnings are in the plan too
 * @param refusals those of the diagnostics that say a condition does not hold, by the resource it is written for
 * @param knownOutputs the outputs after the last apply, in the state that was planned from
 */
public record PlanResult(
        Optional<Plan> plan,
        Diagnostics diagnostics,
        SortedMap<Address, List<Diagnostic>> refusals,
        SortedMap<String, Value> knownOutputs) {}
