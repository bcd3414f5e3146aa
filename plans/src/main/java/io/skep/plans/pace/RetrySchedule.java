package io.skep.plans.pace;

import java.time.Duration;
import java.util.List;

/** The delays between the attempts of one series of failures. */
final class RetrySchedule {

    /** Any five delays in a row add up to more than 30 seconds. */
    private static final List<Duration> FIRST_DELAYS =
            List.of(Duration.ofMillis(1500), Duration.ofSeconds(3), Duration.ofSeconds(6));

    /** ufw counts a refused attempt twice, so a tripped limit lifts once only two of them are within 30 seconds. */
    static final Duration STEADY_DELAY = Duration.ofMillis(10_500);

    /** Every so many attempts, a quiet pause lifts stricter limits, and those that others keep tripped with skep. */
    private static final int REFUSALS_PER_QUIET = 8;

    /** A dropped attempt repeats its packet for ten seconds, so no slow pace gets through. */
    private static final int DROPS_PER_QUIET = 2;

    private static final Duration ABSENT_DELAY = Duration.ofMillis(200);
    private static final Duration MAX_ABSENT_DELAY = Duration.ofSeconds(2);

    private Reception last = Reception.ADMITTED;
    private int failures;
    private Duration hurriedDelay = Duration.ZERO;
    private long hurriedAttempts;

    Reception last() {
        return last;
    }

    /** Makes the next series of failures begin with this many attempts at this delay. */
    void hurry(Duration delay, long attempts) {
        hurriedDelay = delay;
        hurriedAttempts = attempts;
    }

    void advance(Reception reception) {
        if (reception == Reception.ADMITTED) {
            // A host may admit a login while it shuts down, so only the end of a failure ends the hurry.
            hurriedAttempts = last == Reception.ADMITTED ? hurriedAttempts : 0;
            failures = 0;
        } else if (isPrompt(reception) && hurriedAttempts > 0) {
            hurriedAttempts--;
            failures = 1;
        } else {
            failures = reception == last || (isPrompt(reception) && isPrompt(last)) ? failures + 1 : 1;
        }
        if (reception == Reception.DROPPED && failures >= DROPS_PER_QUIET) {
            hurriedAttempts = 0;
        }
        last = reception;
    }

    private static boolean isPrompt(Reception failure) {
        return failure == Reception.REFUSED || failure == Reception.CLOSED;
    }

    /** Returns the time that must pass after the last attempt before any caller makes the next. */
    Duration gap() {
        return last == Reception.ADMITTED || last == Reception.ABSENT || hurriedAttempts > 0 ? Duration.ZERO : delay();
    }

    /** Returns how long a caller that waits for the host sleeps before its next attempt. */
    Duration delay() {
        if (hurriedAttempts > 0) {
            return hurriedDelay;
        }
        return switch (last) {
            case ADMITTED -> FIRST_DELAYS.getFirst();
            case ABSENT -> failures > 4 ? MAX_ABSENT_DELAY : ABSENT_DELAY.multipliedBy(failures);
            case DROPPED -> failures % DROPS_PER_QUIET == 0 ? Limiter.DROPPING.window : ABSENT_DELAY;
            case REFUSED, CLOSED -> {
                if (failures <= FIRST_DELAYS.size()) {
                    yield FIRST_DELAYS.get(failures - 1);
                }
                yield last == Reception.REFUSED && failures % REFUSALS_PER_QUIET == 0
                        ? Limiter.REFUSING.window
                        : STEADY_DELAY;
            }
        };
    }
}
