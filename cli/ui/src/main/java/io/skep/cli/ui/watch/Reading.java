package io.skep.cli.ui.watch;

import java.time.Instant;
import java.util.Optional;

/**
 * What a {@link Poller} knows.
 *
 * @param value the result of the last read that succeeded
 * @param at when that read ended
 * @param error why the last read failed, if it did
 * @param stale whether the last read failed or the next one is long overdue
 */
public record Reading<T>(Optional<T> value, Optional<Instant> at, Optional<String> error, boolean stale) {

    static <T> Reading<T> none() {
        return new Reading<>(Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    /** Returns whether a read has ended, in success or failure. */
    public boolean isKnown() {
        return value.isPresent() || error.isPresent();
    }
}
