package io.skep.drivers.google;

import com.google.api.gax.rpc.ApiException;
import com.google.cloud.compute.v1.GlobalOperationsClient;
import com.google.cloud.compute.v1.Operation;
import com.google.cloud.compute.v1.ZoneOperationsClient;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Sends requests to Compute Engine, retries transient failures and waits for the resulting operations. A request whose
 * response is lost is resent with the same request ID, so Google does not execute it twice.
 */
final class ComputeRequests {

    private static final int MAX_ATTEMPTS = 7;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final String project;
    private final ZoneOperationsClient zoneOperations;
    private final GlobalOperationsClient globalOperations;
    private final Pace clock;

    ComputeRequests(
            String project, ZoneOperationsClient zoneOperations, GlobalOperationsClient globalOperations, Pace clock) {
        this.project = project;
        this.zoneOperations = zoneOperations;
        this.globalOperations = globalOperations;
        this.clock = clock;
    }

    /** Sends a request, retrying with exponential backoff while Google is overloaded or unreachable. */
    <T> T callWithRetries(String description, Supplier<T> request) throws RemoteException {
        for (int attempt = 1; true; attempt++) {
            try {
                return request.get();
            } catch (ApiException e) {
                if (attempt == MAX_ATTEMPTS || !GoogleErrors.isTransient(e)) {
                    throw GoogleErrors.translate(description, project, e);
                }
                pause(Duration.ofMillis(250L << attempt), description);
            }
        }
    }

    /** Reads a single resource. Returns empty if it does not exist. */
    <T> Optional<T> find(String description, Supplier<T> request) throws RemoteException {
        return callWithRetries(description, () -> {
            try {
                return Optional.of(request.get());
            } catch (ApiException e) {
                if (GoogleErrors.status(e) == GoogleErrors.NOT_FOUND) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** Runs an operation that creates a resource. Returns false if the name is already in use. */
    boolean create(String description, Function<String, Operation> request) throws RemoteException {
        return executeIgnoring(GoogleErrors.CONFLICT, "RESOURCE_ALREADY_EXISTS", description, request);
    }

    /** Runs an operation that deletes a resource. Succeeds if the resource no longer exists. */
    void delete(String description, Function<String, Operation> request) throws RemoteException {
        executeIgnoring(GoogleErrors.NOT_FOUND, "RESOURCE_NOT_FOUND", description, request);
    }

    void execute(String description, Function<String, Operation> request) throws RemoteException {
        executeIgnoring(0, "", description, request);
    }

    /**
     * Sends the request under a single request ID and waits for its operation to finish. Returns false if Google
     * responds with the given HTTP status or error code, which means that there was nothing to do.
     */
    private boolean executeIgnoring(
            int status, String errorCode, String description, Function<String, Operation> request)
            throws RemoteException {
        String requestId = UUID.randomUUID().toString();
        Optional<Operation> started = callWithRetries(description, () -> {
            try {
                return Optional.of(request.apply(requestId));
            } catch (ApiException e) {
                if (status > 0 && GoogleErrors.status(e) == status) {
                    return Optional.empty();
                }
                throw e;
            }
        });
        if (started.isEmpty()) {
            return false;
        }
        Operation operation = started.get();
        while (operation.getStatus() != Operation.Status.DONE) {
            Operation pending = operation;
            pause(POLL_INTERVAL, description);
            operation = callWithRetries(description, () -> poll(pending));
        }
        if (operation.hasError()
                && operation.getError().getErrorsList().stream()
                        .anyMatch(error -> error.getCode().equals(errorCode))) {
            return false;
        }
        if (operation.hasError()) {
            throw GoogleErrors.translate(description, project, operation);
        }
        return true;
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
            Thread.currentThread().interrupt();
            throw RemoteException.stillOpen(description + " was interrupted before skep learned the result", e);
        }
    }
}
