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
 * Asks Google and waits for what it does. A request whose answer is lost is sent again under the same id, by which Google knows that it has done it
 * already.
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

    /** A question, asked again while Google is busy or out of reach. */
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

    /** A question after one thing; empty where there is no such thing. */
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

    /** An act that makes something; false where its name is taken. */
    boolean make(String what, Function<String, Operation> request) throws RemoteException {
        return actUnless(GoogleErrors.CONFLICT, "RESOURCE_ALREADY_EXISTS", what, request);
    }

    /** An act that removes something, which may be gone already. */
    void remove(String what, Function<String, Operation> request) throws RemoteException {
        actUnless(GoogleErrors.NOT_FOUND, "RESOURCE_NOT_FOUND", what, request);
    }

    void act(String what, Function<String, Operation> request) throws RemoteException {
        actUnless(0, "", what, request);
    }

    /** Asks under one id and waits for the end; false where Google says by that status or word that there is nothing to do. */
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
            throw RemoteException.stillOpen(what + " was not waited for any longer", stopped);
        }
    }
}
