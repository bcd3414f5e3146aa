package io.skep.plans.hcl.parser;

/** Aborts parsing of an invalid construct after its error has been reported. Caught where the parser can recover. */
final class ParseAbort extends RuntimeException {
    private static final long serialVersionUID = 1;

    ParseAbort() {
        super("reported", null, false, false);
    }
}
