package io.skep.cli.scenarios.harness;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs tasks concurrently and waits for all of them to finish. */
public final class ConcurrentTasks {
    private ConcurrentTasks() {}

    /** Runs each task on its own virtual thread, waits for all of them, and throws if any of them failed. */
    public static void runAll(List<Callable<Void>> tasks) throws Exception {
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> future : executor.invokeAll(tasks)) {
                future.get();
            }
        }
    }
}
