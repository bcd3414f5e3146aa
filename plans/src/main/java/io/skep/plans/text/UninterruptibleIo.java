package io.skep.plans.text;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Runs I/O on a thread that is never interrupted. An interrupt closes the channel that a thread is using, and also the
 * socket on which a virtual thread is blocked. Use this class if other threads share them, or if the I/O must finish.
 */
public final class UninterruptibleIo {

    /** An I/O operation. */
    @FunctionalInterface
    public interface IoTask<T> {
        T call() throws IOException;
    }

    /** An I/O operation without a result. */
    @FunctionalInterface
    public interface IoAction {
        void run() throws IOException;
    }

    private UninterruptibleIo() {}

    /** Waits for the task, and returns its result or throws its failure. The caller's interrupt status is preserved. */
    public static <T> T call(IoTask<T> task) throws IOException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread.startVirtualThread(() -> {
            try {
                result.complete(task.call());
            } catch (IOException | RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw e;
            }
        }
    }

    /** Like {@link #call}, for an operation without a result. */
    public static void run(IoAction action) throws IOException {
        call(() -> {
            action.run();
            return true;
        });
    }
}
