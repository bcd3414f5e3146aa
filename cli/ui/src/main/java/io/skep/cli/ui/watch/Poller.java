package io.skep.cli.ui.watch;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Repeats a read in the background, but only while callers keep asking for it. However many they are, one read runs at a
 * time, and the interval passes between the end of a read and the start of the next. Thread-safe.
 */
final class Poller<T> {

    private static final Duration GRACE_PERIOD = Duration.ofSeconds(15);

    /** The read to repeat. */
    interface Source<T> {
        T read() throws RemoteException, InterruptedException;
    }

    private final Duration interval;
    private final Pace clock;
    private final Executor executor;
    private Reading<T> latest = Reading.none();
    private Instant ended = Instant.EPOCH;
    private Duration took = Duration.ZERO;
    private Object trigger = List.of();
    private boolean running;

    Poller(Duration interval, Pace clock, Executor executor) {
        this.interval = interval;
        this.clock = clock;
        this.executor = executor;
    }

    /** Starts a read if one is due. */
    void poll(Source<T> source) {
        poll(source, List.of(), interval);
    }

    /**
     * Starts a read if one is due. It is due early if the last one failed or had a different trigger: after {@code
     * minimumPause}, or twice the duration of the last read if that is longer.
     */
    synchronized void poll(Source<T> source, Object newTrigger, Duration minimumPause) {
        Instant now = clock.now();
        Duration idle = Duration.between(ended, now);
        boolean early = (latest.error().isPresent() || !newTrigger.equals(trigger))
                && idle.compareTo(minimumPause) >= 0
                && idle.compareTo(took.multipliedBy(2)) >= 0;
        if (!running && (early || idle.isNegative() || idle.compareTo(interval) >= 0)) {
            running = true;
            trigger = newTrigger;
            executor.execute(() -> read(source, now));
        }
    }

    /** Returns the latest reading, without waiting. */
    synchronized Reading<T> latest() {
        Duration allowedAge = interval.plus(took).multipliedBy(2).plus(GRACE_PERIOD);
        boolean overdue = latest.at()
                .filter(at -> at.plus(allowedAge).isBefore(clock.now()))
                .isPresent();
        return overdue ? new Reading<>(latest.value(), latest.at(), latest.error(), true) : latest;
    }

    private void read(Source<T> source, Instant started) {
        try {
            finish(started, Optional.of(source.read()), Optional.empty());
        } catch (RemoteException | UserError e) {
            finish(started, Optional.empty(), Optional.of(String.valueOf(e.getMessage())));
        } catch (RuntimeException | Error e) {
            finish(started, Optional.empty(), Optional.of(FailureMessage.of(e)));
        } catch (InterruptedException _) {
            finish(started, Optional.empty(), Optional.of("the read was interrupted"));
        }
    }

    private synchronized void finish(Instant started, Optional<T> value, Optional<String> error) {
        ended = clock.now();
        took = Duration.between(started, ended);
        running = false;
        latest = value.isPresent()
                ? new Reading<>(value, Optional.of(ended), Optional.empty(), false)
                : new Reading<>(latest.value(), latest.at(), error, true);
    }
}
