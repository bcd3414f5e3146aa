package io.skep.plans.core.state;

import io.skep.plans.release.Release;

/**
 * A release that a run has begun, or to which it has begun to roll back. The run's outcome says whether it has ended.
 *
 * @param subject what is released, such as {@code stack shop}
 */
public record RunRelease(String subject, Release release, boolean rollback) {}
