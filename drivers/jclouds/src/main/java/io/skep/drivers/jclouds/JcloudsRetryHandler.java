package io.skep.drivers.jclouds;

import com.google.common.collect.MapMaker;
import com.google.inject.Inject;
import com.google.inject.Module;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jclouds.http.HttpCommand;
import org.jclouds.http.HttpRequest;
import org.jclouds.http.HttpResponse;
import org.jclouds.http.handlers.BackoffLimitedRetryHandler;
import org.jclouds.http.handlers.DelegatingRetryHandler;
import org.jclouds.http.handlers.RedirectionRetryHandler;

/** Repeats the requests that a cloud has certainly not acted on: those rejected for their rate or an expired token. */
final class JcloudsRetryHandler extends DelegatingRetryHandler {
    private static final int MAX_ATTEMPTS = 8;
    private static final Duration MAX_WAIT = Duration.ofMinutes(15);

    private final JcloudsPacing pacing;
    /** The commands whose token was already renewed. Weak keys are compared by identity. */
    private final Set<HttpCommand> renewed =
            Collections.newSetFromMap(new MapMaker().weakKeys().makeMap());

    @Inject
    JcloudsRetryHandler(BackoffLimitedRetryHandler backoff, RedirectionRetryHandler redirection, JcloudsPacing pacing) {
        super(backoff, redirection);
        this.pacing = pacing;
    }

    static Module module(JcloudsPacing pacing) {
        return binder -> {
            binder.bind(JcloudsPacing.class).toInstance(pacing);
            binder.bind(DelegatingRetryHandler.class).to(JcloudsRetryHandler.class);
        };
    }

    @Override
    public boolean shouldRetryRequest(HttpCommand command, HttpResponse response) {
        Optional<Duration> requested = Optional.ofNullable(response.getFirstHeaderOrNull("Retry-After"))
                .filter(seconds -> seconds.matches("[0-9]{1,9}"))
                .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
                .filter(Duration::isPositive);
        int status = response.getStatusCode();
        // Older Nova releases answer 413 to both an exceeded rate and an exceeded quota, but name a wait only for a
        // rate.
        if (status == 429 || (status == 413 && requested.isPresent())) {
            return awaitRateLimit(command, requested);
        }
        return status == 401 ? renewToken(command, response) : super.shouldRetryRequest(command, response);
    }

    private boolean awaitRateLimit(HttpCommand command, Optional<Duration> requested) {
        int attempt = command.incrementFailureCount();
        Duration wait = requested.orElse(Duration.ofSeconds(1L << (attempt - 1)));
        if (attempt >= MAX_ATTEMPTS || wait.compareTo(MAX_WAIT) > 0) {
            return false;
        }
        pacing.pauseFor(wait);
        try {
            pacing.awaitResume();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean renewToken(HttpCommand command, HttpResponse response) {
        HttpRequest request = command.getCurrentRequest();
        // jclouds would try a wrong password five times, which can lock the account.
        if (request.getEndpoint().getPath().endsWith("/tokens") || !renewed.add(command)) {
            return false;
        }
        // jclouds counts the failures of equal requests together, and then sleeps or gives up. This copy equals no
        // other.
        HttpRequest copy = request.toBuilder()
                .replaceHeader("X-Attempt", UUID.randomUUID().toString())
                .build();
        return super.shouldRetryRequest(new HttpCommand(copy), response);
    }
}
