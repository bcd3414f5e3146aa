package io.skep.plans.local;

import java.util.Optional;

/**
 * The commit that a topology's directory had checked out.
 *
 * @param id the full ID
 * @param dirty whether the work tree had uncommitted changes
 */
public record GitCommit(String id, boolean dirty) {
    /** The mark of {@code git describe --dirty}. */
    private static final String DIRTY = "-dirty";

    private static final int SHORT_LENGTH = 7;

    /** Returns the clean commit with this full ID. Any other text gives an empty result. */
    public static Optional<GitCommit> parse(String text) {
        return text.matches("\\p{XDigit}{40,64}") ? Optional.of(new GitCommit(text, false)) : Optional.empty();
    }

    /** Returns the commit as views show it, such as {@code 3f2a9c1} or {@code 3f2a9c1-dirty}. */
    public String brief() {
        return id.substring(0, SHORT_LENGTH) + (dirty ? DIRTY : "");
    }
}
