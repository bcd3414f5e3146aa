package io.skep.cli.view;

import io.skep.cli.terminal.DurationFormat;
import io.skep.plans.expiry.Expiry;
import java.time.Duration;
import java.time.Instant;

/** Describes when a topology expires. */
public final class ExpiryView {

    private ExpiryView() {}

    /** Returns a sentence such as {@code The topology expires in 7h59m, at 2026-12-28T20:00:00Z.} */
    public static String describe(Expiry expiry, Instant now) {
        String distance =
                DurationFormat.elapsed(Duration.between(now, expiry.expiresAt()).abs());
        return "The topology " + (expiry.hasPassed(now) ? "expired " + distance + " ago" : "expires in " + distance)
                + ", at " + expiry.expiresAt() + ".";
    }
}
