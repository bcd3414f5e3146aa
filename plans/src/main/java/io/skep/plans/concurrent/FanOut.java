package io.skep.plans.concurrent;

import io.skep.plans.retry.RetryPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs one read for each item of a list, at the same time, so that their round trips overlap. */
public final class FanOut {

    private static final int MAX_CONCURRENT = 32;

    private FanOut() {}

    /** A read of one item. */
    public interface Read<T, R, E extends Exception> {
        R of(T item) throws E, InterruptedException;
    }

    /** Returns the results in the items' order. If reads fail, throws the failure of the first such item. */
    public static <T, R, E extends Exception> List<R> map(List<T> items, Read<T, R, E> read)
            throws E, InterruptedException {
        return map(items, MAX_CONCURRENT, read);
    }

    /** Like {@link #map(List, Read)}, with at most {@code limit} reads at a time. They start in the items' order. */
    public static <T, R, E extends Exception> List<R> map(List<T> items, int limit, Read<T, R, E> read)
            throws E, InterruptedException {
        try (ExecutorService executor =
                Executors.newFixedThreadPool(limit, Thread.ofVirtual().factory())) {
            List<R> results = new ArrayList<>();
            for (Future<R> future : executor.invokeAll(
                    items.stream().<Callable<R>>map(item -> () -> read.of(item)).toList())) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw FanOut.<E>causeOf(e);
        }
    }

    /** A read that runs in the background. Closing it interrupts a read that has not finished. */
    public static final class Pending<R, E extends Exception> implements AutoCloseable {

        private final FutureTask<R> task;

        private Pending(FutureTask<R> task) {
            this.task = task;
        }

        /** Waits for the result, or throws the read's failure. */
        public R get() throws E, InterruptedException {
            try {
                return task.get();
            } catch (ExecutionException e) {
                throw FanOut.<E>causeOf(e);
            }
        }

        /** Returns whether the read has ended within a time, with a result or a failure. */
        public boolean endsWithin(Duration limit) throws InterruptedException {
            try {
                task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
                return true;
            } catch (ExecutionException _) {
                return true;
            } catch (TimeoutException _) {
                return false;
            }
        }

        @Override
        public void close() {
            task.cancel(true);
        }
    }

    /** Starts a read, so that the caller can do another in the meantime. */
    public static <R, E extends Exception> Pending<R, E> start(RetryPolicy.Probe<R, E> read) {
        FutureTask<R> task = new FutureTask<>(read::run);
        Thread.startVirtualThread(task);
        return new Pending<>(task);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // a read can throw no other checked exception
    private static <E extends Exception> E causeOf(ExecutionException failure) throws InterruptedException {
        return switch (Objects.requireNonNullElse(failure.getCause(), failure)) {
            case InterruptedException cause -> throw cause;
            case RuntimeException cause -> throw cause;
            case Error cause -> throw cause;
            case Throwable cause -> (E) cause;
        };
    }
}
