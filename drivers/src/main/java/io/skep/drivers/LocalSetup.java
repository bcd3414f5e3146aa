package io.skep.drivers;

import java.util.function.Consumer;

/**
 * A step that installs or starts software that a driver needs on the machine that runs skep. It runs only with the
 * user's approval, before the first step of an apply. If several hosts need equal steps, the step runs once.
 */
public interface LocalSetup {

    /** Returns the text that the user is asked to approve, such as {@code Start Docker Engine}. */
    String description();

    /** Installs or starts the software, or fails with a {@link io.skep.plans.failure.UserError} that says why it could not. */
    void run(Consumer<String> progress) throws InterruptedException;
}
