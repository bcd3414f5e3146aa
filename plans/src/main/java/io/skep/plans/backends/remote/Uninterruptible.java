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
    interface Work<T> {
        T done() throws IOException;
    }

    static <T> T done(Work<T> work) throws IOException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                result.complete(work.done());
            } catch (IOException | RuntimeException | Error failed) {
                result.completeExceptionally(failed);
            }
        });
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return result.get();
                } catch (InterruptedException later) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException failed) {
            throw rethrown(failed);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static IOException rethrown(ExecutionException failed) {
        return switch (failed.getCause()) {
            case IOException unreachable -> unreachable;
            case RuntimeException wrong -> throw wrong;
            case Error broken -> throw broken;
            case null, default -> throw new IllegalStateException(failed);
        };
    }
}
