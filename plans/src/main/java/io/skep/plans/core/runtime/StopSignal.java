package io.skep.plans.core.runtime;

import io.skep.plans.remote.RemoteException;
import java.util.HashSet;
import java.util.Set;

/**
 * Counts the user's requests to stop. After the first request, no step starts and waits are interrupted; the second
 * request interrupts every step. May be called from any thread, including a signal handler.
 */
public final class StopSignal {
    private final Set<Thread> waiting = new HashSet<>();
    private int asked;
    private Runnable wake = () -> {};

    /** Registers one more stop request. */
    public void ask() {
        Runnable told;
        synchronized (this) {
            asked++;
            waiting.forEach(Thread::interrupt);
            told = wake;
        }
        told.run();
    }

    /** Returns the number of stop requests so far. */
    public synchronized int asked() {
        return asked;
    }

    /** Sets the callback that runs after each stop request. */
    public synchronized void wakes(Runnable acting) {
        wake = acting;
    }

    /** Work that is safe to interrupt at any point. */
    public interface Wait<T> {
        T run() throws RemoteException, InterruptedException;
    }

    /**
     * Runs the task and interrupts it at the first stop request. The interrupt is cleared before returning, because it
     * would otherwise close the journal's file channel.
     */
    public <T> T interrupting(Wait<T> wait) throws RemoteException, InterruptedException {
        synchronized (this) {
            if (asked > 0) {
                throw new InterruptedException("stopped");
            }
            waiting.add(Thread.currentThread());
        }
        try {
            return wait.run();
        } finally {
            synchronized (this) {
                waiting.remove(Thread.currentThread());
                if (asked > 0) {
                    Thread.interrupted();
                }
            }
        }
    }
}
