package io.skep.cli.live;

import io.skep.plans.retry.TimeLimits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * Lets work that creates machines finish after Ctrl-C. A request that is abandoned may still create a machine, after the
 * clean-up has looked for it.
 */
final class Unhurried {

    /** Far longer than a request takes. What runs after it only waits for a machine or changes one. */
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(2);

    interface Work<T, E extends Exception> {
        T run() throws E, InterruptedException;
    }

    private Unhurried() {}

    /**
     * Runs the work on another thread. If this thread is interrupted, it waits for the work for a grace period,
     * interrupts it then, and throws.
     *
     * @param onInterrupt asks the work to end
     */
    @SuppressWarnings("unchecked") // the work throws no other checked exception
    static <T, E extends Exception> T call(Work<T, E> work, Runnable onInterrupt) throws E, InterruptedException {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread worker = start(work, result);
        try {
            return result.get();
        } catch (InterruptedException e) {
            onInterrupt.run();
            if (!worker.join(TimeLimits.scale(GRACE_PERIOD))) {
                worker.interrupt();
            }
            throw e;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (E) e.getCause();
        }
    }

    /**
     * Runs the work to its end, even if this thread is interrupted.
     *
     * @throws CompletionException if the work throws
     */
    static <T> T uninterruptibly(Work<T, RuntimeException> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        start(work, result);
        return result.join();
    }

    private static <T> Thread start(Work<T, ?> work, CompletableFuture<T> result) {
        return Thread.ofPlatform().start(() -> {
            try {
                result.complete(work.run());
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            }
        });
    }
}
