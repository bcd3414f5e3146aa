package io.skep.plans.release;

import io.skep.plans.apply.ReleaseOrigin;
import io.skep.plans.local.GitCommit;
import java.util.Optional;

/**
 * The name of a release.
 *
 * @param number counts from 1 in each stack
 * @param previous the number of the release that this one has replaced; 0 for the first
 * @param origin empty until an apply begins the release, and for a release that skep did not see begin
 */
public record Release(long number, long previous, Optional<ReleaseOrigin> origin) {

    public Release(long number, long previous) {
        this(number, previous, Optional.empty());
    }

    public Optional<GitCommit> commit() {
        return origin.flatMap(ReleaseOrigin::commit);
    }

    /** Returns {@code release 3}, or {@code release 3 (3f2a9c1)} if it has a commit. */
    public String title() {
        return title(number, commit());
    }

    /** Returns the title of a release that no apply has begun. */
    public static String title(long number, Optional<GitCommit> commit) {
        return "release " + number
                + commit.map(known -> " (" + known.brief() + ")").orElse("");
    }
}
