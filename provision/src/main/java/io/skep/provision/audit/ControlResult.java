package io.skep.provision.audit;

/**
 * A verdict and its reason.
 *
 * @param why a few words, without a full stop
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

    /** Passes or fails. */
    static ControlResult of(boolean passes, String why) {
        return passes ? pass(why) : fail(why);
    }

    /** The same with more of a reason. */
    ControlResult and(String more) {
        return new ControlResult(verdict, why + "; " + more);
    }
}
