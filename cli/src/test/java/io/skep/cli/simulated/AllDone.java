package io.skep.cli.simulated;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs tasks concurrently and waits for all of them to finish. */
final class AllDone {
    private AllDone() {}

    /** Runs each task on its own virtual thread, waits for all of them, and throws if any of them failed. */
    static void of(List<Callable<Void>> work) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Void> each : threads.invokeAll(work)) {
                each.get();
            }
        }
    }
}
