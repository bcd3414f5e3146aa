package io.skep.provision.engine.step;

import io.skep.plans.failure.UserError;

/**
 * A reason why a change to an engine would fail.
 *
 * @param fatal whether the failure is certain; otherwise this is a warning
 * @param host the host's name
 */
public record EngineProblem(boolean fatal, String host, String what, String remedy) {

    /** The problem as the failure of a step that has not changed anything yet. */
    UserError error() {
        return new UserError(host + ": " + what + ". The engine was not touched. " + remedy);
    }
}
