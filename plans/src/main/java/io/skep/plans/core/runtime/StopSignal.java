package io.skep.plans.core.runtime;

import io.skep.plans.remote.RemoteException;
import java.util.HashSet;
import java.util.Set;

/**
 * Counts the user's requests to stop, such as Ctrl-C. After the first request, no new step starts and steps that are
 * only waiting are interrupted. The second request interrupts every step. May be called from any thread, including a
 * signal handler.
 */
public final class StopSignal {
    private final Set<Thread> waitingThreads = new HashSet<>();
    private int requestCount;
    private Runnable listener = () -> {};

    /** Registers one more stop request. */
    public void request() {
        Runnable currentListener;
        synchronized (this) {
            requestCount++;
            waitingThreads.forEach(Thread::interrupt);
            currentListener = listener;
        }
        currentListener.run();
    }

    /** Returns the number of stop requests so far. */
    public synchronized int requestCount() {
        return requestCount;
    }

    /** Sets the callback that runs after each stop request. */
    public synchronized void onRequest(Runnable callback) {
        listener = callback;
    }

    /** Work that is safe to interrupt at any point. */
    public interface InterruptibleTask<T> {
        T run() throws RemoteException, InterruptedException;
    }

    /**
     * Runs the task and interrupts it at the first stop request. The interrupt is cleared before returning, because it
     * would otherwise close the journal's file channel.
     */
    public <T> T runInterruptibly(InterruptibleTask<T> task) throws RemoteException, InterruptedException {
        synchronized (this) {
            if (requestCount > 0) {
                throw new InterruptedException("stopped");
            }
            waitingThreads.add(Thread.currentThread());
        }
        try {
            return task.run();
        } finally {
            synchronized (this) {
                waitingThreads.remove(Thread.currentThread());
                if (requestCount > 0) {
                    Thread.interrupted();
                }
            }
        }
    }
}
