package io.skep.cli.live;

/** An expectation of a live run that does not hold. */
@SuppressWarnings("serial") // never serialized
final class Violation extends Exception {
    Violation(String expectation) {
        super("expected that " + expectation);
    }
}
