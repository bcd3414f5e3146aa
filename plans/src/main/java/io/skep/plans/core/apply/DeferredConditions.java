package io.skep.plans.core.apply;

import io.skep.plans.core.model.Condition;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Evaluates, during an apply, the conditions and checks whose values were unknown at plan time. Thread-safe. */
final class DeferredConditions {
    private final PlanMetadata metadata;
    private final DeferredValues deferredValues;

    DeferredConditions(PlanMetadata metadata, DeferredValues deferredValues) {
        this.metadata = metadata;
        this.deferredValues = deferredValues;
    }

    /** Throws {@link UserError} if a precondition of the resource fails. */
    void checkPreconditions(Address address) {
        failIfViolated("Precondition", metadata.conditions(address).preconditions());
    }

    /** Throws {@link UserError} if a postcondition of the resource fails. */
    void checkPostconditions(Address address) {
        failIfViolated("Postcondition", metadata.conditions(address).postconditions());
    }

    private void failIfViolated(String conditionKind, List<Condition> conditions) {
        failedConditions(conditions).findFirst().ifPresent(condition -> {
            throw new UserError(conditionKind + " failed (" + condition.location() + "): " + condition.messageText());
        });
    }

    /**
     * Returns the failed conditions of the resources that the plan did not touch. Called after all steps have
     * completed.
     */
    List<ApplyResult.Failure> checkUntouched(Set<Address> touched) {
        List<ApplyResult.Failure> failures = new ArrayList<>();
        metadata.conditions().forEach((address, conditions) -> {
            if (!touched.contains(address)) {
                Optional<Condition> failed = failedConditions(
                                Stream.concat(conditions.preconditions().stream(), conditions.postconditions().stream())
                                        .toList())
                        .findFirst();
                failed.ifPresent(condition -> failures.add(new ApplyResult.Failure(
                        ApplyResult.Failure.conditionsId(address),
                        address,
                        "Conditions of " + address,
                        "a condition failed (" + condition.location() + "): " + condition.messageText(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of())));
            }
        });
        return failures;
    }

    /** Evaluates the {@code check} blocks and returns a warning for each failed assertion. */
    List<Diagnostic> evaluateChecks() {
        return metadata.checks().stream()
                .map(check -> check.resolvedBy(deferredValues::resolveKnown))
                .flatMap(check -> check.failures().stream())
                .toList();
    }

    private Stream<Condition> failedConditions(List<Condition> conditions) {
        return conditions.stream()
                .filter(condition -> condition.verdict() == Condition.Verdict.UNKNOWN)
                .map(condition -> condition.resolvedBy(deferredValues::resolveKnown))
                .filter(condition -> condition.verdict() == Condition.Verdict.FAILS);
    }
}
