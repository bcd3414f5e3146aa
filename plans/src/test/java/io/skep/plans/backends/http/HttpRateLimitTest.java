package io.skep.plans.backends.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.remote.RemoteBackendAdapter;
import io.skep.plans.core.store.Backend;
import io.skep.plans.fake.FakePace;
import io.skep.plans.http.JdkHttpTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpRateLimitTest {
    private final FakePace clock = new FakePace();
    private final Instant start = clock.now();
    private final List<String> progress = new CopyOnWriteArrayList<>();
    private StateServer server;
    private Backend backend;

    @BeforeEach
    void start() throws IOException {
        server = new StateServer(false, true);
        backend = new RemoteBackendAdapter(
                new HttpBackend(
                        server.settings(),
                        Map.of("authorization", "Bearer token"),
                        JdkHttpTransport.forBackend(Duration.ofSeconds(20))),
                clock,
                progress::add);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "LOCK", "POST", "UNLOCK"})
    void waits_as_long_as_the_server_asks(String method) {
        server.throttle("90", method);

        assertThat(backend.create("state-0.json", new byte[] {1})).isTrue();

        assertThat(clock.now()).isAfterOrEqualTo(start.plusSeconds(90));
        assertThat(server.isLocked()).isFalse();
        assertThat(progress)
                .containsExactly("Waiting 90s for the state in " + backend.location() + ", as its server asks");
    }

    @Test
    void stops_when_the_waits_add_up_to_too_much() {
        server.throttle("200", "GET", "GET");

        assertThatThrownBy(backend::names)
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContainingAll("HTTP 429", "a wait of 200s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "-1", "Mon, 1 Jan 2001 00:00:00 GMT"})
    void retries_despite_an_unusable_wait(String wait) {
        server.throttle(wait, "GET");

        assertThat(backend.names()).isEmpty();
        assertThat(progress).isEmpty();
    }
}
