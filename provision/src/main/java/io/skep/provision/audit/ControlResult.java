package io.skep.provision.audit;

/**
 * The outcome of evaluating one control on one host.
 *
 * @param why a short explanation, without a trailing period
 */
public record ControlResult(ControlStatus verdict, String why) {

    static ControlResult pass(String why) {
        return new ControlResult(ControlStatus.PASS, why);
    }

    static ControlResult fail(String why) {
        return new ControlResult(ControlStatus.FAIL, why);
    }

    static ControlResult none(String why) {
        return new ControlResult(ControlStatus.NOT_APPLICABLE, why);
    }

    static ControlResult byHand(String why) {
        return new ControlResult(ControlStatus.BY_HAND, why);
    }

    /** Returns a passing or a failing result. */
    static ControlResult of(boolean passes, String why) {
        return passes ? pass(why) : fail(why);
    }

    /** Returns a copy with more detail appended to the reason. */
    ControlResult and(String more) {
        return new ControlResult(verdict, why + "; " + more);
    }
}
