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
    private final ReadOnlyConnection looking;

    ApiExchange(String host, ReadOnlyConnection looking) {
        this.host = host;
        this.looking = looking;
    }

    /** Processes a response while its stream is open. */
    interface Reading<T> {
        T read(HttpHead head, InputStream body) throws IOException, RemoteException;
    }

    /** Sends a request and reads the response. An interrupt or a timeout closes the stream. */
    <T> T send(ApiRequest request, Duration limit, Reading<T> reading) throws RemoteException, InterruptedException {
        try (RemoteStream stream = looking.dial(SOCKET)) {
            if (stream.neverWaits()) {
                return talk(stream, request, reading);
            }
            FutureTask<T> task = new FutureTask<>(() -> talk(stream, request, reading));
            Thread.startVirtualThread(task);
            try {
                return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            } finally {
                task.cancel(true);
            }
        } catch (TimeoutException late) {
            throw new RemoteException(
                    host + ": the engine did not respond to " + request + " within " + limit.toSeconds() + " s",
                    true,
                    late);
        } catch (ExecutionException failed) {
            throw failure(request, Objects.requireNonNullElse(failed.getCause(), failed));
        } catch (IOException broken) {
            throw failure(request, broken);
        }
    }

    private RemoteException failure(ApiRequest request, Throwable cause) {
        return switch (cause) {
            case RemoteException known -> known;
            case IOException broken ->
                new RemoteException(
                        host + ": Engine API request " + request + " failed: " + broken.getMessage(),
                        true,
                        broken);
            case RuntimeException bug -> throw bug;
            case Error grave -> throw grave;
            default -> throw new IllegalStateException(cause);
        };
    }

    private static <T> T talk(RemoteStream stream, ApiRequest request, Reading<T> reading)
            throws IOException, RemoteException {
        stream.out().write(request.bytes());
        stream.out().flush();
        InputStream in = new UnsynchronizedInput(stream.in());
        HttpHead head = HttpHead.read(in);
        return reading.read(head, head.body(in, false));
    }
}
