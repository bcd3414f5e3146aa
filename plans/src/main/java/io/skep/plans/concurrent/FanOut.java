package io.skep.plans.concurrent;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs one read for each item of a list, at the same time, so that their round trips overlap. */
public final class FanOut {

    private static final int MAX_CONCURRENT = 32;

    private FanOut() {}

    /** A read of one item. */
    public interface Read<T, R, E extends Exception> {
        R of(T item) throws E, InterruptedException;
    }

    /** Returns the results in the items' order. If reads fail, throws the failure of the first such item. */
    @SuppressWarnings("unchecked") // a read can throw no other checked exception
    public static <T, R, E extends Exception> List<R> map(List<T> items, Read<T, R, E> read)
            throws E, InterruptedException {
        try (ExecutorService executor =
                Executors.newFixedThreadPool(MAX_CONCURRENT, Thread.ofVirtual().factory())) {
            List<R> results = new ArrayList<>();
            for (Future<R> future : executor.invokeAll(
                    items.stream().<Callable<R>>map(item -> () -> read.of(item)).toList())) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            switch (Objects.requireNonNullElse(e.getCause(), e)) {
                case InterruptedException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case Throwable cause -> throw (E) cause;
            }
        }
    }
}
