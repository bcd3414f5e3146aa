package io.skep.drivers.google;

import com.google.api.gax.rpc.ApiException;
import com.google.cloud.compute.v1.GlobalOperationsClient;
import com.google.cloud.compute.v1.Operation;
import com.google.cloud.compute.v1.ZoneOperationsClient;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends requests to Compute Engine, retries transient failures and waits for the resulting operations. A request whose
 * response is lost is resent with the same request ID, so Google does not execute it twice.
 */
record ComputeRequests(
        String project,
        ZoneOperationsClient zoneOperations,
        GlobalOperationsClient globalOperations,
        Pace clock,
        ComputeRateLimit rateLimit,
        Consumer<String> progress) {

    private static final RetryPolicy RETRIES =
            RetryPolicy.ofAttempts(7, Duration.ofMillis(500)).exponential();
    private static final Duration OPERATION_TIMEOUT = Duration.ofMinutes(30);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** Returns a copy that shares the rate limit and reports its waits to {@code listener}. */
    ComputeRequests reportingTo(Consumer<String> listener) {
        return new ComputeRequests(project, zoneOperations, globalOperations, clock, rateLimit, listener);
    }

    /** Sends a request, retrying while Google is overloaded or unreachable, or rejects it for its rate. */
    <T> T callWithRetries(String description, Supplier<T> request) throws RemoteException {
        Backoff backoff = RETRIES.start(clock::now, clock::pause);
        try {
            while (true) {
                rateLimit.acquire(progress);
                try {
                    return request.get();
                } catch (ApiException e) {
                    if (GoogleErrors.isRateLimit(e)) {
                        rateLimit.recordRejection();
                    }
                    if (!GoogleErrors.isTransient(e) || !backoff.awaitNext()) {
                        throw GoogleErrors.translate(description, project, e);
                    }
                }
            }
        } catch (InterruptedException e) {
            throw interrupted(description, e);
        }
    }

    /** Reads every page of a list. */
    <T> List<T> list(String description, Supplier<Iterable<T>> request) throws RemoteException {
        return callWithRetries(description, () -> {
            List<T> items = new ArrayList<>();
            request.get().forEach(items::add);
            return items;
        });
    }

    /** Reads a single resource. Returns empty if it does not exist. */
    <T> Optional<T> find(String description, Supplier<T> request) throws RemoteException {
        return callIgnoring(GoogleErrors.NOT_FOUND, description, request);
    }

    /** Returns empty if Google responds with this HTTP status. The status 0 ignores nothing. */
    private <T> Optional<T> callIgnoring(int status, String description, Supplier<T> request) throws RemoteException {
        return callWithRetries(description, () -> {
            try {
                return Optional.of(request.get());
            } catch (ApiException e) {
                if (status > 0 && GoogleErrors.status(e) == status) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** Runs an operation that creates a resource. Succeeds if the name is already in use. */
    void create(String description, Function<String, Operation> request) throws RemoteException {
        executeIgnoring(GoogleErrors.CONFLICT, "RESOURCE_ALREADY_EXISTS", description, request);
    }

    /** Runs an operation that deletes a resource. Succeeds if the resource no longer exists. */
    void delete(String description, Function<String, Operation> request) throws RemoteException {
        executeIgnoring(GoogleErrors.NOT_FOUND, "RESOURCE_NOT_FOUND", description, request);
    }

    void execute(String description, Function<String, Operation> request) throws RemoteException {
        executeIgnoring(0, "", description, request);
    }

    /**
     * Sends the request under a single request ID and waits for its operation to finish. Succeeds if Google
     * responds with the given HTTP status or error code, which means that there was nothing to do.
     */
    private void executeIgnoring(int status, String errorCode, String description, Function<String, Operation> request)
            throws RemoteException {
        String requestId = UUID.randomUUID().toString();
        Optional<Operation> started = callIgnoring(status, description, () -> request.apply(requestId));
        if (started.isEmpty()) {
            return;
        }
        Operation operation = started.get();
        Instant deadline = clock.now().plus(OPERATION_TIMEOUT);
        while (operation.getStatus() != Operation.Status.DONE) {
            if (clock.now().isAfter(deadline)) {
                throw RemoteException.outcomeUnknown(
                        description + " has not finished after " + OPERATION_TIMEOUT.toMinutes()
                                + " minutes. To follow it, run `gcloud compute operations list --project " + project
                                + " --filter name=" + operation.getName() + "`.");
            }
            Operation pending = operation;
            pause(POLL_INTERVAL, description);
            operation = callWithRetries(description, () -> poll(pending));
        }
        if (operation.hasError()
                && operation.getError().getErrorsList().stream()
                        .anyMatch(error -> error.getCode().equals(errorCode))) {
            return;
        }
        if (operation.hasError()) {
            throw GoogleErrors.translate(description, project, operation);
        }
    }

    private Operation poll(Operation operation) {
        String zone = operation.getZone();
        return zone.isEmpty()
                ? globalOperations.get(project, operation.getName())
                : zoneOperations.get(project, zone.substring(zone.lastIndexOf('/') + 1), operation.getName());
    }

    private void pause(Duration duration, String description) throws RemoteException {
        try {
            clock.pause(duration);
        } catch (InterruptedException e) {
            throw interrupted(description, e);
        }
    }

    private static RemoteException interrupted(String description, InterruptedException cause) {
        Thread.currentThread().interrupt();
        return RemoteException.outcomeUnknown(description + " was interrupted before skep learned the result", cause);
    }
}
