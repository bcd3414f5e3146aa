package io.skep.plans.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {

    private static final RetryPolicy THREE_ATTEMPTS = RetryPolicy.ofAttempts(3, Duration.ZERO);

    private final AtomicInteger calls = new AtomicInteger();

    /** Exhausts a policy on a simulated clock and returns its delays in seconds. */
    private static List<Long> delays(RetryPolicy policy) throws InterruptedException {
        List<Long> delays = new ArrayList<>();
        Backoff backoff = policy.start(
                () -> Instant.ofEpochSecond(
                        delays.stream().mapToLong(Long::longValue).sum()),
                delay -> delays.add(delay.toSeconds()));
        while (backoff.awaitNext()) {
            assertThat(backoff.attempt()).isEqualTo(delays.size() + 1);
        }
        return delays;
    }

    @Test
    void exponential_delays_double_and_none_follows_the_last_attempt() throws Exception {
        assertThat(delays(RetryPolicy.ofAttempts(4, Duration.ofSeconds(1)).exponential()))
                .containsExactly(1L, 2L, 4L);
    }

    @Test
    void the_last_attempt_is_the_first_after_the_timeout() throws Exception {
        assertThat(delays(RetryPolicy.ofTimeout(Duration.ofSeconds(4), Duration.ofSeconds(2))))
                .containsExactly(2L, 2L, 2L);
    }

    @Test
    void polling_returns_the_first_result() throws Exception {
        assertThat(THREE_ATTEMPTS.poll(
                        () -> Optional.of(calls.incrementAndGet()).filter(call -> call > 1)))
                .contains(2);
    }

    @Test
    void polling_stops_when_the_attempts_run_out() throws Exception {
        assertThat(THREE_ATTEMPTS.await(() -> calls.incrementAndGet() > 3)).isFalse();
        assertThat(calls).hasValue(3);
    }

    @Test
    void an_exception_ends_the_polling() {
        assertThatThrownBy(() -> THREE_ATTEMPTS.await(() -> {
                    throw new IOException("call " + calls.incrementAndGet());
                }))
                .hasMessage("call 1");
    }
}
