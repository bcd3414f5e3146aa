package io.skep.provision.audit;

import io.skep.plans.text.Wording;
import java.util.List;

/**
 * The outcome of evaluating one control on one host.
 *
 * @param reason a short explanation, without a trailing period
 */
public record ControlResult(ControlStatus status, String reason) {
    private static final int MAX_NAMES = 3;

    static ControlResult pass(String reason) {
        return new ControlResult(ControlStatus.PASS, reason);
    }

    static ControlResult fail(String reason) {
        return new ControlResult(ControlStatus.FAIL, reason);
    }

    static ControlResult notApplicable(String reason) {
        return new ControlResult(ControlStatus.NOT_APPLICABLE, reason);
    }

    static ControlResult manual(String reason) {
        return new ControlResult(ControlStatus.BY_HAND, reason);
    }

    /** Returns a passing or a failing result. */
    static ControlResult of(boolean passes, String reason) {
        return passes ? pass(reason) : fail(reason);
    }

    /** Returns a copy with more detail appended to the reason. */
    ControlResult withDetail(String detail) {
        return new ControlResult(status, reason + "; " + detail);
    }

    /** Returns the first few distinct names in sorted order, followed by a count of the rest. */
    static String abbreviate(List<String> names) {
        return Wording.list(names.stream().distinct().sorted().toList(), MAX_NAMES);
    }
}
