package io.skep.plans.core.plan;

import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.model.Condition;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.util.List;

/** Converts the failed assertions of {@code check} blocks to warnings. */
public final class CheckResults {

    private CheckResults() {}

    /** Returns a warning for each failed assertion. */
    public static List<Diagnostic> failures(Check check) {
        return check.asserts().stream()
                .filter(assertion -> assertion.verdict() == Condition.Verdict.FAILS)
                .map(assertion -> warning(check, assertion))
                .toList();
    }

    private static Diagnostic warning(Check check, Condition failed) {
        String detail = "check." + check.name() + " (" + failed.location() + "): " + failed.messageText();
        return Diagnostic.warning("Check failed", detail);
    }
}
