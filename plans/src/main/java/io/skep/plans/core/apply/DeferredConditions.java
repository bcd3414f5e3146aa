package io.skep.plans.core.apply;

import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.model.Condition;
import io.skep.plans.core.plan.CheckResults;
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
    private final PlanMetadata terms;
    private final DeferredValues resolution;

    DeferredConditions(PlanMetadata terms, DeferredValues resolution) {
        this.terms = terms;
        this.resolution = resolution;
    }

    /** Throws {@link UserError} if a precondition of the resource fails. */
    void before(Address address) {
        require("Precondition", terms.conditions(address).before());
    }

    /** Throws {@link UserError} if a postcondition of the resource fails. */
    void after(Address address) {
        require("Postcondition", terms.conditions(address).after());
    }

    private void require(String what, List<Condition> conditions) {
        broken(conditions).findFirst().ifPresent(each -> {
            throw new UserError(what + " failed (" + each.place() + "): " + each.text());
        });
    }

    /**
     * Returns the failed conditions of the resources that the plan did not touch. Called after all steps have
     * completed.
     */
    List<ApplyResult.Failure> ofUntouched(Set<Address> touched) {
        List<ApplyResult.Failure> failures = new ArrayList<>();
        terms.conditions().forEach((address, conditions) -> {
            if (!touched.contains(address)) {
                Optional<Condition> failed = broken(
                                Stream.concat(conditions.before().stream(), conditions.after().stream())
                                        .toList())
                        .findFirst();
                failed.ifPresent(each -> failures.add(new ApplyResult.Failure(
                        address + "/conditions",
                        address,
                        "Conditions of " + address,
                        "a condition failed (" + each.place() + "): " + each.text(),
                        Optional.empty(),
                        Optional.empty())));
            }
        });
        return failures;
    }

    /** Evaluates the {@code check} blocks and returns a warning for each failed assertion. */
    List<Diagnostic> checks() {
        return terms.checks().stream()
                .map(check -> new Check(
                        check.name(), check.asserts().stream().map(this::known).toList()))
                .flatMap(check -> CheckResults.failures(check).stream())
                .toList();
    }

    private Stream<Condition> broken(List<Condition> conditions) {
        return conditions.stream()
                .filter(each -> each.verdict() == Condition.Verdict.UNKNOWN)
                .map(this::known)
                .filter(each -> each.verdict() == Condition.Verdict.FAILS);
    }

    private Condition known(Condition condition) {
        return new Condition(
                resolution.known(condition.holds()), resolution.known(condition.message()), condition.place());
    }
}
