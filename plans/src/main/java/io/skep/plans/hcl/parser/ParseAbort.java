package io.skep.plans.hcl.parser;

/** Leaves a construct that cannot be understood; what is wrong has been reported. Caught where the parser can go on. */
final class ParseAbort extends RuntimeException {
    private static final long serialVersionUID = 1;

    ParseAbort() {
        super("reported", null, false, false);
    }
}
