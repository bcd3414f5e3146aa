package io.skep.plans.backends.remote;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Runs I/O on a separate thread that is never interrupted. Interrupting a step would otherwise close the connection in
 * use, and the state must still be written. The caller's interrupt status is preserved.
 */
final class Uninterruptible {

    private Uninterruptible() {}

    @FunctionalInterface
    interface IoTask<T> {
        T call() throws IOException;
    }

    static <T> T run(IoTask<T> task) throws IOException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                result.complete(task.call());
            } catch (IOException | RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return result.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            throw unwrap(e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static IOException unwrap(ExecutionException e) {
        return switch (e.getCause()) {
            case IOException ioException -> ioException;
            case RuntimeException runtimeException -> throw runtimeException;
            case Error error -> throw error;
            case null, default -> throw new IllegalStateException(e);
        };
    }
}
