package io.skep.cli.simulation.releases;

import java.util.List;

/**
 * A release, as it was seen in the swarm.
 *
 * @param versions what ran while it was live. There are several if it was edited during a hold.
 * @param keepsSecrets whether it directly precedes the live release, so that a rollback restores its secret
 */
record KnownRelease(long number, List<StackValues> versions, boolean keepsSecrets) {

    boolean isRestoredIn(StackValues values) {
        return values.tokens().size() == 1
                && versions.stream()
                        .anyMatch(version -> version.code().equals(values.code())
                                && (!keepsSecrets || version.tokens().equals(values.tokens())));
    }
}
