package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives;
import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.plan.PlanMetadata.Conditions;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Evaluates conditions and checks as far as their values are known at plan time. A failed resource condition is an
 * error; a failed check is a warning.
 *
 * @param valueResolver resolves every part of a value that is known at plan time
 * @param failedConditions additionally collects the errors by resource
 */
record PlannedConditions(
        Directives directives,
        UnaryOperator<Value> valueResolver,
        Diagnostics diagnostics,
        SortedMap<Address, List<Diagnostic>> failedConditions) {

    /** Evaluates and returns the conditions of the given resources, and the open rules of variables. */
    SortedMap<Address, Conditions> evaluateConditions(SortedSet<Address> resources, boolean partial) {
        TreeMap<Address, Conditions> conditions = new TreeMap<>();
        // A variable's rules are also preconditions of each resource that uses it, and are reported once.
        Set<Condition> failedRules = Collections.newSetFromMap(new IdentityHashMap<>());
        directives.lifecycles().forEach((address, lifecycle) -> {
            if (address.is(Kinds.VARIABLE) && !partial) {
                List<Condition> rules = evaluate(address, "Validation", lifecycle.preconditions());
                if (failedConditions.containsKey(address)) {
                    failedRules.addAll(lifecycle.preconditions());
                } else if (rules.stream().anyMatch(rule -> rule.verdict() == Condition.Verdict.UNKNOWN)) {
                    conditions.put(address, new Conditions(rules, List.of()));
                }
            }
        });
        directives.lifecycles().forEach((address, lifecycle) -> {
            if (resources.contains(address)
                    && hasConditions(lifecycle)
                    && lifecycle.preconditions().stream().noneMatch(failedRules::contains)) {
                conditions.put(
                        address,
                        new Conditions(
                                evaluate(address, "Precondition", lifecycle.preconditions()),
                                evaluate(address, "Postcondition", lifecycle.postconditions())));
            }
        });
        return conditions;
    }

    private static boolean hasConditions(Lifecycle lifecycle) {
        return !lifecycle.preconditions().isEmpty()
                || !lifecycle.postconditions().isEmpty();
    }

    private List<Condition> evaluate(Address address, String conditionKind, List<Condition> conditions) {
        return evaluate(conditionKind, address.toString(), conditions, failure -> {
            diagnostics.add(failure);
            failedConditions.computeIfAbsent(address, _ -> new ArrayList<>()).add(failure);
        });
    }

    private List<Condition> evaluate(
            String conditionKind, String owner, List<Condition> conditions, Consumer<Diagnostic> onFailure) {
        List<Condition> evaluated = conditions.stream()
                .map(condition -> condition.resolvedBy(valueResolver))
                .toList();
        evaluated.stream()
                .filter(condition -> condition.verdict() == Condition.Verdict.FAILS)
                .forEach(condition -> onFailure.accept(Diagnostic.error(
                        conditionKind + " failed",
                        owner + " (" + condition.location() + "): " + condition.messageText())));
        return evaluated;
    }

    /**
     * Evaluates and returns the checks, with a warning for each failure.
     *
     * <p>Also evaluates the preconditions of outputs. One that already fails rejects the plan. One that is known only
     * after apply is returned as a check, because by then it can only produce a warning.
     */
    List<Check> evaluateChecks() {
        List<Check> checks = new ArrayList<>(directives.checks().stream()
                .map(check -> check.resolvedBy(valueResolver))
                .toList());
        checks.forEach(check -> check.failures().forEach(diagnostics::add));
        directives.outputPreconditions().stream()
                .map(check -> check.resolvedBy(valueResolver))
                .map(output -> new Check(output.name(), unknownConditions(output)))
                .filter(output -> !output.asserts().isEmpty())
                .forEach(checks::add);
        return checks;
    }

    private List<Condition> unknownConditions(Check output) {
        return evaluate("Precondition", output.name(), output.asserts(), diagnostics::add).stream()
                .filter(condition -> condition.verdict() == Condition.Verdict.UNKNOWN)
                .toList();
    }
}
