package io.skep.plans.failure;

import java.util.List;

/** A failure that says what to do about it. Its message says what failed and why, and does not repeat the steps. */
public interface Advised {

    /** Returns what to do, in order. Empty if there is nothing to add to "fix the cause and try again". */
    List<NextStep> nextSteps();
}
