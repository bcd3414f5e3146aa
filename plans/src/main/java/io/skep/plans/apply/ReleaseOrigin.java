package io.skep.plans.apply;

import io.skep.plans.local.GitCommit;
import java.time.Instant;
import java.util.Optional;

/**
 * Where a release comes from.
 *
 * @param commit the commit at which the plan was made; empty outside a Git repository, and for a command's plan
 * @param user who runs the apply, as in the history
 * @param time when the apply began its steps, in whole seconds
 */
public record ReleaseOrigin(Optional<GitCommit> commit, String user, Instant time) {}
