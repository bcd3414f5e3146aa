package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.model.Condition;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;

/** What is said of checks. */
public final class CheckResults {

    private CheckResults() {}

    /** A warning for each assertion that does not hold. */
    public static List<Diagnostic> failures(Check check) {
        return check.asserts().stream()
                .filter(each -> each.verdict() == Condition.Verdict.FAILS)
                .map(each -> warning(check, each))
                .toList();
    }

    private static Diagnostic warning(Check check, Condition failed) {
        String detail = "check." + check.name() + " (" + failed.place() + "): " + failed.text();
        return Diagnostic.warning("Check failed", detail);
    }
}
