package io.skep.swarm.service.release;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.release.Release;
import io.skep.plans.release.ReleaseRecord;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the release that a rollback returns to. */
final class RollbackTarget {
    /** As in Git. It also keeps the number of a release that is no longer kept from matching a commit by chance. */
    private static final int MIN_PREFIX_LENGTH = 4;

    private RollbackTarget() {}

    /** Without {@code -to}, a rollback takes back one release, whole or not. So one that is repeated goes no further. */
    static Release of(ReleaseState state, Optional<String> to) {
        ReleaseRecord record = state.record();
        if (to.isPresent()) {
            return named(state, to.get());
        }
        long number = record.unfinished().isPresent() || record.hold().isPresent()
                ? record.lastGood()
                : record.liveRelease().map(Release::previous).orElse(0L);
        return record.release(number)
                .orElseThrow(() -> new PreflightFailure(
                        "The swarm keeps no earlier release of " + state.subject() + ". Nothing was changed.",
                        RollbackOperation.APPLY_EARLIER));
    }

    private static Release named(ReleaseState state, String name) {
        List<Release> releases = state.record().releases();
        List<Release> matches = releases.stream()
                .filter(release -> name.equals(Long.toString(release.number())))
                .toList();
        if (matches.isEmpty()) {
            matches = releases.stream()
                    .filter(release -> hasCommit(release, name))
                    .toList();
        }
        if (matches.size() == 1) {
            return matches.getFirst();
        }
        String problem = matches.isEmpty()
                ? "-to=" + name + " names no kept release of " + state.subject() + ". skep keeps the last "
                        + ReleaseRecord.KEPT + " that ran whole" + (releases.isEmpty() ? "" : ": " + titles(releases))
                : "-to=" + name + " names several releases of " + state.subject() + ": " + titles(matches)
                        + ". Give the number of one";
        throw new UserError(
                problem + ". Nothing was changed.",
                NextStep.skep("releases", state.subject().name()));
    }

    private static boolean hasCommit(Release release, String name) {
        String prefix = name.toLowerCase(Locale.ROOT).replaceFirst("-dirty$", "");
        return prefix.length() >= MIN_PREFIX_LENGTH
                && release.commit()
                        .filter(commit ->
                                commit.id().startsWith(prefix) && (commit.dirty() || !name.endsWith("-dirty")))
                        .isPresent();
    }

    private static String titles(List<Release> releases) {
        return releases.stream().map(Release::title).collect(Collectors.joining(", "));
    }
}
