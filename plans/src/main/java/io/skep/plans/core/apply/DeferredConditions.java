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

/** The conditions and checks of a plan while it is carried out: what was not known when it was made is judged now. Safe for any thread. */
final class DeferredConditions {
    private final PlanMetadata terms;
    private final DeferredValues resolution;

    DeferredConditions(PlanMetadata terms, DeferredValues resolution) {
        this.terms = terms;
        this.resolution = resolution;
    }

    /** Fails with UserError where something must hold before this resource is touched, and does not. */
    void before(Address address) {
        require("Precondition", terms.conditions(address).before());
    }

    /** Fails with UserError where something must hold of this resource now, and does not. */
    void after(Address address) {
        require("Postcondition", terms.conditions(address).after());
    }

    private void require(String what, List<Condition> conditions) {
        broken(conditions).findFirst().ifPresent(each -> {
            throw new UserError(what + " failed (" + each.place() + "): " + each.text());
        });
    }

    /** What does not hold of resources that the plan did not touch, once all is done. */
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

    /** What the checks say now. */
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
