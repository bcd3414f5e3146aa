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

    private static final int TRIES = 7;
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

    private final String project;
    private final ZoneOperationsClient zonal;
    private final GlobalOperationsClient global;
    private final Pace pace;

    ComputeRequests(String project, ZoneOperationsClient zonal, GlobalOperationsClient global, Pace pace) {
        this.project = project;
        this.zonal = zonal;
        this.global = global;
        this.pace = pace;
    }

    /** Sends a request, retrying with exponential backoff while Google is overloaded or unreachable. */
    <T> T ask(String what, Supplier<T> question) throws RemoteException {
        for (int tries = 1; true; tries++) {
            try {
                return question.get();
            } catch (ApiException failed) {
                if (tries == TRIES || !GoogleErrors.passing(failed)) {
                    throw GoogleErrors.of(what, project, failed);
                }
                pause(Duration.ofMillis(250L << tries), what);
            }
        }
    }

    /** Reads a single resource. Returns empty if it does not exist. */
    <T> Optional<T> find(String what, Supplier<T> question) throws RemoteException {
        return ask(what, () -> {
            try {
                return Optional.of(question.get());
            } catch (ApiException failed) {
                if (GoogleErrors.status(failed) == GoogleErrors.NOT_FOUND) {
                    return Optional.empty();
                }
                throw failed;
            }
        });
    }

    /** Runs an operation that creates a resource. Returns false if the name is already in use. */
    boolean make(String what, Function<String, Operation> request) throws RemoteException {
        return actUnless(GoogleErrors.CONFLICT, "RESOURCE_ALREADY_EXISTS", what, request);
    }

    /** Runs an operation that deletes a resource. Succeeds if the resource no longer exists. */
    void remove(String what, Function<String, Operation> request) throws RemoteException {
        actUnless(GoogleErrors.NOT_FOUND, "RESOURCE_NOT_FOUND", what, request);
    }

    void act(String what, Function<String, Operation> request) throws RemoteException {
        actUnless(0, "", what, request);
    }

    /**
     * Sends the request under a single request ID and waits for its operation to finish. Returns false if Google
     * responds with the given HTTP status or error code, which means that there was nothing to do.
     */
    private boolean actUnless(int status, String word, String what, Function<String, Operation> request)
            throws RemoteException {
        String id = UUID.randomUUID().toString();
        Optional<Operation> begun = ask(what, () -> {
            try {
                return Optional.of(request.apply(id));
            } catch (ApiException failed) {
                if (status > 0 && GoogleErrors.status(failed) == status) {
                    return Optional.empty();
                }
                throw failed;
            }
        });
        if (begun.isEmpty()) {
            return false;
        }
        Operation operation = begun.get();
        while (operation.getStatus() != Operation.Status.DONE) {
            Operation before = operation;
            pause(BETWEEN_LOOKS, what);
            operation = ask(what, () -> now(before));
        }
        if (operation.hasError()
                && operation.getError().getErrorsList().stream()
                        .anyMatch(error -> error.getCode().equals(word))) {
            return false;
        }
        if (operation.hasError()) {
            throw GoogleErrors.of(what, project, operation);
        }
        return true;
    }

    private Operation now(Operation operation) {
        String zone = operation.getZone();
        return zone.isEmpty()
                ? global.get(project, operation.getName())
                : zonal.get(project, zone.substring(zone.lastIndexOf('/') + 1), operation.getName());
    }

    private void pause(Duration duration, String what) throws RemoteException {
        try {
            pace.pause(duration);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw RemoteException.stillOpen(what + " was interrupted before skep learned the result", stopped);
        }
    }
}
