package io.skep.provision.engine.step;

import io.skep.plans.failure.UserError;

/**
 * A reason why a change to an engine would fail.
 *
 * @param fatal whether the failure is certain; otherwise this is a warning
 * @param host the host's name
 */
public record EngineProblem(boolean fatal, String host, String description, String remedy) {

    /** Returns the problem as the error of a step that has not changed anything yet. */
    UserError toError() {
        return new UserError(host + ": " + description + ". The engine was not changed. " + remedy);
    }
}
