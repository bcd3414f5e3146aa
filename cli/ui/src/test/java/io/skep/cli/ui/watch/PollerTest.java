package io.skep.cli.ui.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.fake.FakePace;
import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PollerTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final FakePace clock = new FakePace();
    private final Deque<Runnable> started = new ArrayDeque<>();
    private final Poller<String> poller = new Poller<>(MINUTE, clock, started::add);

    @Test
    void many_callers_share_one_read_per_interval() throws InterruptedException {
        poller.poll(() -> "first");
        poller.poll(() -> "while the first is running");
        started.remove().run();
        clock.pause(MINUTE.minus(SECOND));
        poller.poll(() -> "too early");

        assertThat(started).isEmpty();
        assertThat(poller.latest().value()).contains("first");

        clock.pause(SECOND);
        poller.poll(() -> "second");
        started.remove().run();

        assertThat(poller.latest().value()).contains("second");
    }

    @Test
    void a_new_trigger_shortens_the_pause_but_not_below_twice_the_last_read() throws InterruptedException {
        poller.poll(() -> "first", "a", SECOND);
        clock.pause(Duration.ofSeconds(5));
        started.remove().run();
        clock.pause(Duration.ofSeconds(9));
        poller.poll(() -> "too early", "b", SECOND);
        clock.pause(SECOND);
        poller.poll(() -> "nothing has changed", "a", SECOND);
        assertThat(started).isEmpty();

        poller.poll(() -> "second", "b", SECOND);

        assertThat(started).hasSize(1);
    }

    @Test
    void a_read_that_fails_or_hangs_leaves_the_last_value_as_stale() throws InterruptedException {
        poller.poll(() -> "first");
        started.remove().run();
        clock.pause(MINUTE);
        poller.poll(() -> {
            throw new RemoteException("no route to host", true);
        });
        started.remove().run();

        assertThat(poller.latest())
                .extracting(Reading::value, Reading::error, Reading::stale)
                .containsExactly(Optional.of("first"), Optional.of("no route to host"), true);

        clock.pause(MINUTE);
        poller.poll(() -> "second");
        started.remove().run();
        assertThat(poller.latest().stale()).isFalse();

        clock.pause(MINUTE.multipliedBy(3));
        assertThat(poller.latest().stale()).isTrue();
    }
}
