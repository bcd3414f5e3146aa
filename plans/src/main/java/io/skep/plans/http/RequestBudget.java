package io.skep.plans.http;

import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps all requests to one account within its rate limit. When the server rejects a request for its rate, every thread
 * waits as long as the server asks, and the request is sent again. Thread-safe.
 */
public final class RequestBudget {

    private static final int MAX_ATTEMPTS = 8;
    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_WAIT = Duration.ofMinutes(15);
    private static final Duration REPORTED_WAIT = Duration.ofSeconds(5);
    /** A reset header above this value is a time since the epoch, and below it a number of seconds from now. */
    private static final long EPOCH_THRESHOLD = 1_000_000_000L;

    private final String service;
    private final int limit;
    private final Duration window;
    private final InstantSource clock;
    private final RetryPolicy.Sleeper sleeper;
    /** When the latest requests were or will be sent, oldest first. */
    private final Deque<Instant> slots = new ArrayDeque<>();

    private Instant resumeAt = Instant.MIN;

    /**
     * Creates a budget of {@code limit} requests in any {@code window}.
     *
     * @param service the name of the service in progress messages
     */
    public RequestBudget(String service, int limit, Duration window, InstantSource clock, RetryPolicy.Sleeper sleeper) {
        this.service = service;
        this.limit = limit;
        this.window = window;
        this.clock = clock;
        this.sleeper = sleeper;
    }

    /** Returns a budget for a service that publishes no limit. It waits only when the server asks it to. */
    public static RequestBudget unlimited(String service, InstantSource clock, RetryPolicy.Sleeper sleeper) {
        return new RequestBudget(service, 1, Duration.ZERO, clock, sleeper);
    }

    /**
     * Sends a request when the budget allows it. Returns a response with status 429 only if the server keeps rejecting
     * the request, or asks for a wait of more than 15 minutes.
     *
     * @param progress receives a message before each noticeable wait
     */
    public HttpResponse<byte[]> send(HttpTransport transport, HttpRequest request, Consumer<String> progress)
            throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Duration wait = reserveSlot();
            if (wait.isPositive()) {
                if (attempt > 1 || wait.compareTo(REPORTED_WAIT) >= 0) {
                    progress.accept(
                            "Waiting " + Math.ceilDiv(wait.toMillis(), 1000) + "s for the rate limit of " + service);
                }
                sleeper.sleep(wait);
            }
            HttpResponse<byte[]> response = transport.send(request);
            if (response.statusCode() != 429 || attempt == MAX_ATTEMPTS) {
                return response;
            }
            Duration requested = requestedWait(response, clock.instant())
                    .filter(Duration::isPositive)
                    .orElse(FIRST_DELAY.multipliedBy(1L << (attempt - 1)));
            if (requested.compareTo(MAX_WAIT) > 0) {
                return response;
            }
            pauseFor(requested);
        }
    }

    /** Returns the wait that a response asks for in {@code Retry-After} or {@code RateLimit-Reset}, if it can be read. */
    public static Optional<Duration> requestedWait(HttpResponse<?> response, Instant now) {
        return response.headers()
                .firstValue("retry-after")
                .or(() -> response.headers().firstValue("ratelimit-reset"))
                .flatMap(value -> parseWait(value.strip(), now));
    }

    /** Returns the wait that a header's value asks for, if it can be read. */
    public static Optional<Duration> parseWait(String value, Instant now) {
        if (value.matches("[0-9]{1,12}")) {
            long seconds = Long.parseLong(value);
            return Optional.of(
                    seconds > EPOCH_THRESHOLD
                            ? Duration.between(now, Instant.ofEpochSecond(seconds))
                            : Duration.ofSeconds(seconds));
        }
        try {
            return Optional.of(Duration.between(
                    now,
                    ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME)
                            .toInstant()));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Reserves the earliest time at which a request may be sent, and returns the wait until then. */
    public synchronized Duration reserveSlot() {
        Instant now = clock.instant();
        Instant slot = latest(now, resumeAt);
        if (slots.size() == limit) {
            slot = latest(slot, slots.removeFirst().plus(window));
        }
        slots.addLast(slot);
        return Duration.between(now, slot);
    }

    /** Holds back all requests for a while. */
    public synchronized void pauseFor(Duration wait) {
        resumeAt = latest(resumeAt, clock.instant().plus(wait));
    }

    private static Instant latest(Instant first, Instant second) {
        return first.isAfter(second) ? first : second;
    }
}
