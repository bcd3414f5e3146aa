package io.skep.swarm.engineapi;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends each Engine API request over its own stream and enforces a timeout. Thread-safe. */
final class ApiExchange {

    private static final String SOCKET = "/var/run/docker.sock";

    private final String host;
    private final ReadOnlyConnection connection;

    ApiExchange(String host, ReadOnlyConnection connection) {
        this.host = host;
        this.connection = connection;
    }

    /** Processes a response while its stream is open. */
    interface ResponseHandler<T> {
        T read(HttpHead head, InputStream body) throws IOException, RemoteException;
    }

    /** Sends a request and reads the response. An interrupt or a timeout closes the stream. */
    <T> T send(ApiRequest request, Duration timeout, ResponseHandler<T> handler)
            throws RemoteException, InterruptedException {
        try (RemoteStream stream = connection.dial(SOCKET)) {
            if (stream.isNonBlocking()) {
                return execute(stream, request, handler);
            }
            FutureTask<T> task = new FutureTask<>(() -> execute(stream, request, handler));
            Thread.startVirtualThread(task);
            try {
                return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            } finally {
                task.cancel(true);
            }
        } catch (TimeoutException e) {
            throw new RemoteException(
                    host + ": the engine did not respond to " + request + " within " + timeout.toSeconds() + " s",
                    true,
                    e);
        } catch (ExecutionException e) {
            throw toRemoteException(request, Objects.requireNonNullElse(e.getCause(), e));
        } catch (IOException e) {
            throw toRemoteException(request, e);
        }
    }

    private RemoteException toRemoteException(ApiRequest request, Throwable cause) {
        return switch (cause) {
            case RemoteException remote -> remote;
            case IOException e ->
                new RemoteException(host + ": Engine API request " + request + " failed: " + e.getMessage(), true, e);
            case RuntimeException unchecked -> throw unchecked;
            case Error error -> throw error;
            default -> throw new IllegalStateException(cause);
        };
    }

    private static <T> T execute(RemoteStream stream, ApiRequest request, ResponseHandler<T> handler)
            throws IOException, RemoteException {
        stream.out().write(request.toBytes());
        stream.out().flush();
        InputStream in = new UnsynchronizedInput(stream.in());
        HttpHead head = HttpHead.read(in);
        return handler.read(head, head.body(in, false));
    }
}
