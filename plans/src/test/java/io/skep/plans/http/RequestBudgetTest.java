package io.skep.plans.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestBudgetTest {

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final HttpTransport transport = JdkHttpTransport.forCloud(Optional.empty());
    /** The header of each coming 429 response. */
    private final Deque<Map<String, String>> rejections = new ConcurrentLinkedDeque<>();

    private final List<Long> waits = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final RequestBudget unlimited = RequestBudget.unlimited("Cloud", () -> now, this::sleep);

    RequestBudgetTest() throws IOException {
        server.createContext("/", exchange -> {
            Optional<Map<String, String>> rejection = Optional.ofNullable(rejections.poll());
            rejection.ifPresent(headers -> headers.forEach(exchange.getResponseHeaders()::add));
            exchange.sendResponseHeaders(rejection.isPresent() ? 429 : 204, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void sleep(Duration duration) {
        waits.add(duration.toSeconds());
        now = now.plus(duration);
    }

    private int send(RequestBudget budget) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        return budget.send(transport, HttpRequest.newBuilder(uri).build(), messages::add)
                .statusCode();
    }

    @Test
    void waits_until_the_oldest_request_leaves_the_window() throws Exception {
        RequestBudget budget = new RequestBudget("Cloud", 2, Duration.ofMinutes(1), () -> now, this::sleep);
        send(budget);
        now = now.plusSeconds(2);
        send(budget);
        assertThat(waits).isEmpty();

        send(budget);
        send(budget);

        assertThat(waits).containsExactly(58L, 2L);
        assertThat(messages).containsExactly("Waiting 58s for the rate limit of Cloud");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Retry-After|3|3",
                "Retry-After|Thu, 01 Jan 2026 00:00:40 GMT|40",
                "RateLimit-Reset|7|7",
                "RateLimit-Reset|1767225690|90",
                "RateLimit-Reset|1767225000|1",
                "Retry-After|soon|1"
            })
    void waits_as_long_as_the_server_asks(String header, String value, long seconds) throws Exception {
        rejections.add(Map.of(header, value));

        assertThat(send(unlimited)).isEqualTo(204);
        assertThat(waits).containsExactly(seconds);
        assertThat(messages).containsExactly("Waiting " + seconds + "s for the rate limit of Cloud");
    }

    @Test
    void prefers_retry_after_to_the_reset_time() throws Exception {
        rejections.add(Map.of("Retry-After", "3", "RateLimit-Reset", "1767229000"));
        send(unlimited);
        assertThat(waits).containsExactly(3L);
    }

    @Test
    void a_rejection_pauses_other_requests_too() throws Exception {
        // The clock stands still, so the second request starts during the pause of the first.
        RequestBudget budget = RequestBudget.unlimited("Cloud", () -> now, wait -> waits.add(wait.toSeconds()));
        rejections.add(Map.of("Retry-After", "30"));
        send(budget);
        send(budget);
        assertThat(waits).containsExactly(30L, 30L);
    }

    @Test
    void backs_off_and_gives_up_after_eight_attempts() throws Exception {
        rejections.addAll(Collections.nCopies(9, Map.of()));

        assertThat(send(unlimited)).isEqualTo(429);
        assertThat(waits).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L);
        assertThat(rejections).hasSize(1);
    }

    @Test
    void gives_up_at_once_on_a_wait_of_more_than_fifteen_minutes() throws Exception {
        rejections.add(Map.of("Retry-After", "901"));

        assertThat(send(unlimited)).isEqualTo(429);
        assertThat(waits).isEmpty();
    }
}
