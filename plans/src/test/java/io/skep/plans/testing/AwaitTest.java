package io.skep.plans.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AwaitTest {

    private final Await patient = Await.that("web runs").eagerly();
    private final Await impatient = patient.within(Duration.ZERO);

    @Test
    void returns_the_first_value_that_meets_the_condition() throws InterruptedException {
        assertThat(patient.until(new AtomicInteger()::incrementAndGet, count -> count > 2))
                .isEqualTo(3);
    }

    @Test
    void a_timeout_names_the_expectation_and_the_last_value_or_error() {
        assertThatThrownBy(() -> impatient.until(() -> "1/2", "2/2"::equals))
                .hasMessage("Timed out after 0 s waiting until web runs: the last value was 1/2");
        assertThatThrownBy(() -> impatient.untilAsserted(() -> {
                    throw new ConnectException("refused");
                }))
                .hasMessageEndingWith("web runs: java.net.ConnectException: refused");
    }

    @Test
    void an_unexpected_exception_ends_the_wait() {
        assertThatThrownBy(() -> patient.untilAsserted(() -> {
                    throw new IllegalStateException("it exited");
                }))
                .hasMessage("Failed waiting until web runs: java.lang.IllegalStateException: it exited");
    }
}
