package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.plan.PlanMetadata.Conditions;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Evaluates conditions and checks as far as their values are known at plan time. A failed resource condition is an
 * error; a failed check is a warning.
 *
 * @param known resolves every part of a value that is known at plan time
 * @param refusals additionally collects the errors by resource
 */
record PlannedConditions(
        Directives directions,
        UnaryOperator<Value> known,
        Diagnostics problems,
        SortedMap<Address, List<Diagnostic>> refusals) {

    /** Evaluates and returns the conditions of the given resources. */
    SortedMap<Address, Conditions> of(SortedSet<Address> resources) {
        TreeMap<Address, Conditions> conditions = new TreeMap<>();
        directions.lifecycles().forEach((address, lifecycle) -> {
            if (resources.contains(address) && hasAny(lifecycle)) {
                conditions.put(
                        address,
                        new Conditions(
                                judged(address, "Precondition", lifecycle.preconditions()),
                                judged(address, "Postcondition", lifecycle.postconditions())));
            }
        });
        return conditions;
    }

    private static boolean hasAny(Lifecycle lifecycle) {
        return !lifecycle.preconditions().isEmpty()
                || !lifecycle.postconditions().isEmpty();
    }

    private List<Condition> judged(Address address, String what, List<Condition> conditions) {
        return judged(what, address.toString(), conditions, refusal -> {
            problems.add(refusal);
            refusals.computeIfAbsent(address, _ -> new ArrayList<>()).add(refusal);
        });
    }

    private List<Condition> judged(String what, String whose, List<Condition> conditions, Consumer<Diagnostic> refuse) {
        List<Condition> judged = conditions.stream().map(this::known).toList();
        judged.stream()
                .filter(each -> each.verdict() == Condition.Verdict.FAILS)
                .forEach(each -> refuse.accept(
                        Diagnostic.error(what + " failed", whose + " (" + each.place() + "): " + each.text())));
        return judged;
    }

    /**
     * Evaluates and returns the checks, with a warning for each failure. An output's precondition rejects the plan if
     * it already fails. If it is known only after apply, it becomes a check, because there is nothing left to stop by
     * then.
     */
    List<Check> checks() {
        List<Check> checks =
                new ArrayList<>(directions.checks().stream().map(this::known).toList());
        checks.forEach(check -> CheckResults.failures(check).forEach(problems::add));
        directions.outputs().stream()
                .map(this::known)
                .map(output -> new Check(output.name(), unknown(output)))
                .filter(output -> !output.asserts().isEmpty())
                .forEach(checks::add);
        return checks;
    }

    private List<Condition> unknown(Check output) {
        return judged("Precondition", output.name(), output.asserts(), problems::add).stream()
                .filter(each -> each.verdict() == Condition.Verdict.UNKNOWN)
                .toList();
    }

    private Check known(Check check) {
        return new Check(check.name(), check.asserts().stream().map(this::known).toList());
    }

    private Condition known(Condition condition) {
        return new Condition(known.apply(condition.holds()), known.apply(condition.message()), condition.place());
    }
}
